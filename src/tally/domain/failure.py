"""What went wrong in the computer or in the program itself, as problems that people can act on."""

from __future__ import annotations

import errno
from dataclasses import replace

from tally.domain.message import Message, say
from tally.domain.problem import Problem, error

_REASONS = {
    errno.ENOENT: say("没有这个文件或文件夹（{words}）", words=""),
    errno.EISDIR: say("这是一个文件夹（{words}）", words=""),
    errno.ENOTDIR: say("路径里有一段不是文件夹（{words}）", words=""),
    errno.EEXIST: say("已有同名的文件（{words}）", words=""),
    errno.ENAMETOOLONG: say("名称太长（{words}）", words=""),
    errno.EADDRINUSE: say("端口被别的程序占着（{words}）", words=""),
    errno.EADDRNOTAVAIL: say("不是这台电脑的地址（{words}）", words=""),
    **dict.fromkeys((errno.EACCES, errno.EPERM, errno.EROFS), say("没有权限（{words}）", words="")),
    **dict.fromkeys((errno.ENOSPC, errno.EDQUOT), say("磁盘已满（{words}）", words="")),
}


def reason_of(failure: Exception) -> Message | str:
    """Return why the system refused: its own words, which whoever helps can look up; the usual ones in Chinese too.

    >>> str(reason_of(FileNotFoundError(errno.ENOENT, "No such file"))), reason_of(OSError(errno.EIO, "I/O error"))
    ('没有这个文件或文件夹（No such file）', 'I/O error')
    """
    if isinstance(failure, OSError) and failure.strerror:
        usual = _REASONS.get(failure.errno or 0)
        return replace(usual, values={"words": failure.strerror}) if usual else failure.strerror
    return str(failure) or type(failure).__name__


def failure_problem(failure: Exception, where: str = "") -> Problem:
    """Return T901 no permission, T902 the disk is full, T903 no memory, T904 another failure of files, T909 a bug.

    The place is `where`, or else the file that the system names.

    >>> failure_problem(PermissionError(errno.EACCES, "denied", "out/result.json")).place
    'out/result.json'
    """
    if isinstance(failure, MemoryError):
        return error("T903", where, say("内存不足"), say("关闭其他程序，或换一台内存大的电脑"))
    if not isinstance(failure, OSError):
        found = say("程序内部错误（{kind}）", kind=type(failure).__name__)
        return error("T909", where, found, say("请保留输入文件并报告；加 --verbose 可看到详情"))
    where = where or str(failure.filename or "")
    if failure.errno in (errno.EACCES, errno.EPERM, errno.EROFS):
        return error("T901", where, say("没有权限"), say("换一个可写的文件夹，或关闭占用它的程序"))
    if failure.errno in (errno.ENOSPC, errno.EDQUOT):
        return error("T902", where, say("磁盘已满"), say("腾出空间后再试"))
    return error("T904", where, say("读写文件出错：{reason}", reason=reason_of(failure)), say("检查文件和磁盘后再试"))
