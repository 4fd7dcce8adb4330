"""An allowlist of system calls, installed with libseccomp. Any other call fails with EACCES."""

from __future__ import annotations

import ctypes
import errno
import fcntl
import os
import socket
import struct

_LIBC = ctypes.CDLL(None, use_errno=True)
_LIBRARY = ctypes.CDLL("libseccomp.so.2")
_LIBRARY.seccomp_init.restype = ctypes.c_void_p
_SET_SECCOMP, _MODE_FILTER = 22, 2
"""The option of prctl(2), and its argument."""
_ALLOW, _FAIL_WITH = 0x7FFF0000, 0x00050000
_DO_NOTHING = _FAIL_WITH | 0
_MASKED_EQUAL, _ALL_BITS = 7, 2**64 - 1
_CLONE_THREAD = 0x10000

COMPUTING = """
    brk mmap mprotect mremap munmap madvise futex sched_yield sched_getaffinity rseq membarrier
    set_robust_list clock_gettime clock_getres clock_nanosleep nanosleep gettimeofday time times
    getrusage getrandom getpid gettid getuid geteuid getgid getegid uname sysinfo
    rt_sigaction rt_sigprocmask rt_sigreturn sigaltstack restart_syscall exit exit_group
    read readv pread64 write writev lseek close fstat newfstatat statx
"""
"""Memory, threads, clocks and open descriptors.

glibc's `fstat` uses the last two, which also return the size and times of any path.
"""
PATHS = """
    execve arch_prctl set_tid_address getcwd chdir umask getdents64 stat lstat statfs fstatfs
    access faccessat faccessat2 readlink readlinkat pwrite64 ftruncate fsync fdatasync sendfile
    mkdir mkdirat rmdir unlink unlinkat rename renameat renameat2 dup dup2 dup3 pipe2 poll ppoll
"""
"""What a converter needs besides. Landlock limits those that open or change a file.

Landlock does not cover modes, owners, times or extended attributes, nor `truncate` before
Linux 6.2, so those calls are absent. So are links, which the parent would follow.
"""
_DESCRIPTOR_COMMANDS = (
    *(fcntl.F_GETFD, fcntl.F_SETFD, fcntl.F_GETFL, fcntl.F_SETFL, fcntl.F_DUPFD_CLOEXEC),
    *(fcntl.F_GETLK, fcntl.F_SETLK),
)
"""F_SETOWN is absent because it signals another process."""


def is_available() -> bool:
    """Return whether the kernel accepts filters, in which case it objects to a null pointer."""
    _LIBC.prctl(_SET_SECCOMP, _MODE_FILTER, None, 0, 0)
    return ctypes.get_errno() == errno.EFAULT


def restrict(*, with_paths: bool) -> None:
    """Allow this process only `COMPUTING`, and `PATHS` if asked. Raises OSError."""
    rules = ctypes.c_void_p(_LIBRARY.seccomp_init(_FAIL_WITH | errno.EACCES))
    for name in (COMPUTING + PATHS * with_paths).split():
        _add(rules, name)
    for command in _DESCRIPTOR_COMMANDS:
        _add(rules, "fcntl", _equal(1, command))
    _add(rules, "tgkill", _equal(0, os.getpid()))  # for abort()
    _add(rules, "prlimit64", _equal(2, 0))  # reading a limit
    _add(rules, "clone", _equal(0, _CLONE_THREAD, mask=_CLONE_THREAD))
    _add(rules, "clone3", action=_FAIL_WITH | errno.ENOSYS)  # its flags cannot be checked
    if with_paths:
        # Before Linux 6.2, Landlock lets O_RDONLY | O_TRUNC empty a readable file.
        _add(rules, "openat", _equal(2, 0, mask=os.O_TRUNC))
        for mode in (os.O_WRONLY, os.O_RDWR):
            _add(rules, "openat", _equal(2, mode, mask=os.O_ACCMODE))
        # LibreOffice exits unless it can listen for a second instance. These calls do nothing and
        # return 0, so it takes its standard input for the socket.
        unix_stream = _equal(0, socket.AF_UNIX), _equal(1, socket.SOCK_STREAM)
        _add(rules, "socket", *unix_stream, action=_DO_NOTHING)
        _add(rules, "bind", action=_DO_NOTHING)
        _add(rules, "listen", action=_DO_NOTHING)
    _check(_LIBRARY.seccomp_load(rules))


def _equal(argument: int, value: int, mask: int = _ALL_BITS) -> bytes:
    """Return a `struct scmp_arg_cmp` for the argument with this index."""
    return struct.pack("IIQQ", argument, _MASKED_EQUAL, mask, value)


def _add(rules: ctypes.c_void_p, name: str, *conditions: bytes, action: int = _ALLOW) -> None:
    number = _LIBRARY.seccomp_syscall_resolve_name(name.encode())
    given = len(conditions), b"".join(conditions)
    _check(_LIBRARY.seccomp_rule_add_array(rules, action, number, *given))


def _check(result: int) -> None:
    if result < 0:
        raise OSError(-result, "cannot install the seccomp filter")
