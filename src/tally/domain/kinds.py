"""The kinds of votes: what is elected, and at which stage of an election."""

from enum import StrEnum


class Kind(StrEnum):
    """What is elected: 党委委员, 纪委委员, 党代表, 书记/副书记, 人大代表 directly or indirectly, town posts."""

    DW = "DW"
    JW = "JW"
    DB = "DB"
    ZW = "ZW"
    RD = "RD"
    RI = "RI"
    RZ = "RZ"

    @property
    def electorate(self) -> str:
        """Return who elects: the congress or members' meeting, a committee, voters, or a people's congress."""
        return "members" if self in (Kind.DW, Kind.JW, Kind.DB) else self.value


class Stage(StrEnum):
    """Which vote it is: 正式选举, 预选, 再次投票, 另行选举, 第一次全体会议."""

    FORMAL = "formal"
    PRELIMINARY = "preliminary"
    REVOTE = "revote"
    FURTHER = "further"
    PLENARY = "plenary"
