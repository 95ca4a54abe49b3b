"""Why a ballot gives nothing to somebody (未计的原因), as piles and partial counts keep it."""

from __future__ import annotations

from enum import IntEnum, auto

from tally.domain.frozen import frozen

ANYBODY = ""  # the key of a name that cannot be read


class Why(IntEnum):
    """What keeps a ballot's approvals from counting. Partial counts keep the figures: new ones come last."""

    VOIDED = 0  # called void, though its marks would count
    UNRULED = auto()  # doubtful cells closed by a ruling on the whole ballot
    UNSIGNED = auto()  # a name written in without a sign
    UNTYPED = auto()  # nothing but a few ×
    UNOPPOSED = auto()  # a name written in, and no ×
    DRAGGED = auto()  # a run of × or of empty cells in one column
    UNWRITTEN = auto()  # beyond the ballots on which a name was still typed
    PADDED = auto()  # one of many blank ones at the end
    ALL_VOID = auto()  # one of a run that is void for one reason
    SKIPPED = auto()  # an empty cell where all others are filled
    MISREAD = auto()  # a row that seems reversed or moved: whom it would approve
    INSTEAD = auto()  # and whom it approves as it was typed
    UNEXPLAINED = auto()  # called void for another reason than the rules know, and its marks not typed
    GAINSAID = auto()  # a name written in, with a sign that does not approve
    ONE_TOO_MANY = auto()  # a full ballot, and a name without a sign: whom it approves, and would not if it had one
    BUNCHED = auto()  # one of the ballots that give nothing to anybody, and nearly all lie in one stretch
    CIRCLED = auto()  # ○ abstains, and only one candidate has any
    CALLED_VALID = auto()  # too many choices in a pile that people have found valid
    MOVED_UP = auto()  # in a row that ends one cell short: whose × may be the one before, which was `SKIPPED`
    PULLED_UP = auto()  # one choice too many, which stands in a column that ends one cell short
    SPOILT = auto()  # void for its paper, with its marks typed: asked about where another contest has it void too
    OVERVOTED = auto()  # one of the few with one choice too many, which the typist has not called void
    UNDERVOTED = auto()  # one of the few with a × too many: whom it opposes
    CONTRARY = auto()  # one of the few that oppose as many as are to be elected, and not the rest: whom it opposes
    SHORT = auto()  # one of many that leave a seat unused and lie together: whom none of them approves
    APART = auto()  # one of a stretch that seems sorted out, or filled down: whom it does not approve
    GAP = auto()  # one of the few that abstain on one person: that one; at the end of its row, all it does not approve
    UNFILLED = auto()  # one of the few others that leave seats unused: whom it does not approve
    OVERFILLED = auto()  # one of the few others that choose too many, and that the typist has not called void
    VOID_HEAP = auto()  # void for its paper, as the other ballots of its row are (张数)
    PERHAPS = auto()  # beside another reason: whom the ballot's doubtful places may mean
    PRINTED = auto()  # a candidate's name written in: whom it would choose, were that a namesake
    DOUBLED = auto()  # one of the few with a sign twice in one cell: those behind it, whose marks may have moved up
    KEY_MISSED = auto()  # one of the few that are empty at one end alone: whom it would approve, moved back
    ONLY_SO = auto()  # and whom it approves only as it was typed
    BUT_FOR_A_CROSS = auto()  # as `ONE_TOO_MANY`, but the name has a sign that does not approve


OF_A_RUN = (Why.DRAGGED, Why.MISREAD, Why.INSTEAD, Why.BUNCHED)


@frozen
class Withheld:
    """Why the ballot with a 票号 gives nothing to some people: candidates by index, others by key.

    A ballot that may be `Why.MISREAD` as a whole stands a second time, with those whom it approves `Why.INSTEAD`.
    """

    why: int  # a `Why`; a partial count of a later version may know more
    number: str
    people: tuple[int | str, ...]
