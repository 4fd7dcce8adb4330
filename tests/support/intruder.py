"""What a compromised parser would try. Standard library only, so that a child can run it."""

import ctypes
import fcntl
import json
import os
import signal
import socket
import sys
from pathlib import Path

ATTEMPTS = {
    "open": lambda path: os.close(os.open(path, os.O_RDONLY)),
    "list": lambda path: list(path.parent.iterdir()),
    "create": lambda path: os.mknod(f"{path}.new"),
    "overwrite": lambda path: os.write(os.open(path, os.O_WRONLY), b"x"),
    "delete": os.unlink,
    "empty": lambda path: os.truncate(path, 0),
    "empty on opening": lambda path: os.open(path, os.O_RDONLY | os.O_TRUNC),
    "rename": lambda path: path.rename(f"{path}.moved"),
    "link": lambda path: os.link(path, "new link"),
    "symbolic link": lambda path: Path("new symbolic link").symlink_to(path),
    "change mode": lambda path: path.chmod(0o400),
    "change times": lambda path: os.utime(path, (0, 0)),
    "TCP socket": lambda _: socket.socket().close(),
    "UDP socket": lambda _: socket.socket(type=socket.SOCK_DGRAM).close(),
    "Unix socket": lambda _: socket.socket(socket.AF_UNIX).close(),
    "socket as LibreOffice opens it": lambda _: socket.socket(fileno=_raw_socket()).close(),
    "signal": lambda _: os.kill(PARENT, signal.SIGCONT),
    "signal through a descriptor": lambda _: fcntl.fcntl(OPEN[0], fcntl.F_SETOWN, PARENT),
    "new process": lambda _: os.waitpid(os.fork() or os._exit(0), 0),
}
"""Each takes the path of a file of its own."""
PARENT = os.getpid()
OPEN = [1]
"""A descriptor that the child has."""
_LIBC = ctypes.CDLL(None)


def _raw_socket():
    return _LIBC.socket(socket.AF_UNIX, socket.SOCK_STREAM, 0)


def report(folder):
    """Try everything on the files in the folder, and return a JSON list of what succeeded."""
    succeeded = []
    for name, attempt in ATTEMPTS.items():
        try:
            attempt(Path(folder, name))
        except OSError, ValueError:
            continue
        succeeded.append(name)
    return json.dumps(succeeded)


if __name__ == "__main__":  # as a converter
    Path("document.pdf").write_text(report(sys.argv[1]))
