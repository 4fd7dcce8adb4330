"""A fake virus scanner with failure modes that a real one cannot be made to show."""

from __future__ import annotations

import socket
import struct
import threading
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress

from tests.support.waiting import MIN_PAUSE_SECONDS

Lie = Callable[[socket.socket], None]
END_OF_FILE = bytes(4)


def _says(answer: bytes) -> Lie:
    """Return a behaviour that sends `answer` and closes the connection."""
    return lambda connection: connection.sendall(answer)


def _sends_nothing(connection: socket.socket) -> None:
    connection.recv(1)  # block until the client times out


def _drips(connection: socket.socket) -> None:
    while True:
        connection.sendall(b"s")
        threading.Event().wait(MIN_PAUSE_SECONDS)


def _never_ends(connection: socket.socket) -> None:
    while True:
        connection.sendall(b"stream: OK " * 500)


def _resets(connection: socket.socket) -> None:
    connection.setsockopt(socket.SOL_SOCKET, socket.SO_LINGER, struct.pack("ii", 1, 0))


LIARS: dict[str, Lie] = {
    "closes": _says(b""),
    "resets": _resets,
    "says nothing": _sends_nothing,
    "drips": _drips,
    "never ends": _never_ends,
    "is cut off": _says(b"stream: O"),
    "is cut off at the last byte": _says(b"stream: OK"),
    "has no memory": _says(b"stream: Can't allocate memory ERROR\0"),
    "answers something else": _says(b"PONG\0"),
    "answers nothing": _says(b"\0"),
    "answers for another": _says(b"2: stream: OK\0"),
    "answers twice": _says(b"stream: OK\nstream: Eicar FOUND\0"),
}
"""The ways in which the fake scanner fails after receiving a complete file."""


@contextmanager
def liar(lie: Lie) -> Iterator[str]:
    """Run a faulty scanner and yield its address. It answers VERSION normally."""
    with socket.create_server(("127.0.0.1", 0)) as server:
        threading.Thread(target=_serve, args=(server, lie), daemon=True).start()
        yield f"127.0.0.1:{server.getsockname()[1]}"
        server.shutdown(socket.SHUT_RDWR)


def _serve(server: socket.socket, lie: Lie) -> None:
    with suppress(OSError):
        while True:
            connection, _ = server.accept()
            threading.Thread(target=_answer, args=(connection, lie), daemon=True).start()


def _answer(connection: socket.socket, lie: Lie) -> None:
    with connection, suppress(OSError):
        output = connection.recv(4096)
        if output.startswith(b"zVERSION"):
            connection.sendall(b"ClamAV 1.4.6/1/Sat Dec 26 09:00:00 2026\0")
            return
        while not output.endswith(END_OF_FILE):
            output = output[-4:] + connection.recv(65536)
        lie(connection)
