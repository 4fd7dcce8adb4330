"""The HTTP request of a delivery, to an address that has just been checked.

No HTTP library is used to connect: it would resolve the name a second time, and could follow a
redirect or a proxy setting.
"""

from __future__ import annotations

import re
import socket
import ssl
from collections.abc import Mapping, Sequence
from contextlib import suppress
from functools import lru_cache
from http import HTTPStatus
from threading import Timer

from services.chassis import clock, outbound
from services.chassis.outbound import Target, TargetRefused
from services.notify.contract.types.webhooks import WebhookFailure
from services.notify.settings import allowed_targets
from services.notify.webhooks.rules import Outcome

TIMEOUT_SECONDS = 15.0
"""For connecting, the TLS handshake, the request and the status of the response together."""
CONNECT_SECONDS = 4.0
"""For each of a host's addresses."""
MAX_RESPONSE_BYTES = 16_384
_STATUS_LINE = re.compile(rb"HTTP/1\.[01] ([1-5]\d\d)[ \r\n]")


class _Failed(Exception):
    def __init__(self, failure: WebhookFailure) -> None:
        super().__init__(failure)
        self.failure = failure


def allowed_origins(firm_id: str) -> tuple[str, ...]:
    """Return the operator's allow-list for a firm's webhooks, or for the utility's own."""
    return allowed_targets().firms if firm_id else allowed_targets().utility


def resolve(host: str, port: int) -> list[str]:
    """Return a host's IP addresses. Raises OSError."""
    found = socket.getaddrinfo(host, port, type=socket.SOCK_STREAM)
    return list(dict.fromkeys(str(address[0]) for *_, address in found))


def connect(address: str, port: int, seconds: float) -> socket.socket:
    """Open a TCP connection to an IP address. Raises OSError."""
    return socket.create_connection((address, port), seconds)


def post(url: str, firm_id: str, headers: Mapping[str, str], body: bytes) -> Outcome:
    """Post JSON to a webhook's URL if the guard allows it. A network error is an outcome."""
    started = clock.monotonic()
    status: int | None = None
    failure: WebhookFailure | None = None
    try:
        status = _post(url, allowed_origins(firm_id), headers, body, started + TIMEOUT_SECONDS)
        failure = None if status < HTTPStatus.MULTIPLE_CHOICES else "http_status"
    except TargetRefused:
        failure = "target_not_allowed"
    except _Failed as failed:
        failure = failed.failure
    except ssl.SSLError:
        failure = "tls_failed"
    except OSError:
        failure = "connection_failed"
    seconds = clock.monotonic() - started
    if status is None and seconds >= TIMEOUT_SECONDS:
        failure = "timeout"
    return Outcome(status, failure, int(seconds * 1000))


def _post(
    url: str, allowed: Sequence[str], headers: Mapping[str, str], body: bytes, deadline: float
) -> int:
    target = outbound.check(url, allowed)
    is_listed = target.origin in allowed
    try:
        addresses = resolve(target.host, target.port)
    except OSError, UnicodeError:
        raise _Failed("name_not_found") from None
    if not is_listed and not all(map(outbound.is_public, addresses)):
        raise _Failed("target_not_allowed")
    request = _request(target, headers, body)
    with _connect_any(addresses, target.port, deadline) as plain, plain.dup() as handle:
        # A socket's timeout applies to each read, so a receiver could drip bytes for ever.
        plain.settimeout(TIMEOUT_SECONDS)
        cut_off = Timer(deadline - clock.monotonic(), _shut_down, (handle,))
        cut_off.start()
        try:
            if target.scheme == "http":
                return _exchange(plain, request)
            context = _tls_context(allowed_targets().ca if is_listed else "")
            with context.wrap_socket(plain, server_hostname=target.host) as encrypted:
                return _exchange(encrypted, request)
        finally:
            cut_off.cancel()


def _connect_any(addresses: Sequence[str], port: int, deadline: float) -> socket.socket:
    for address in addresses:
        remaining = deadline - clock.monotonic()
        if remaining > 0:
            with suppress(OSError):
                return connect(address, port, min(remaining, CONNECT_SECONDS))
    raise _Failed("connection_failed")


def _shut_down(connection: socket.socket) -> None:
    with suppress(OSError):
        connection.shutdown(socket.SHUT_RDWR)


@lru_cache(maxsize=2)
def _tls_context(private_ca: str) -> ssl.SSLContext:
    context = ssl.create_default_context()
    if private_ca:
        context.load_verify_locations(cadata=private_ca.replace("\\n", "\n"))
    return context


def _request(target: Target, headers: Mapping[str, str], body: bytes) -> bytes:
    fields = {
        "Host": target.authority,
        "User-Agent": "Entreprenorportalen-Webhooks",
        "Content-Type": "application/json",
        "Content-Length": str(len(body)),
        "Connection": "close",
        **headers,
    }
    lines = "".join(f"{name}: {value}\r\n" for name, value in fields.items())
    return f"POST {target.path} HTTP/1.1\r\n{lines}\r\n".encode("ascii") + body


def _exchange(connection: socket.socket, request: bytes) -> int:
    """Send the request, and read no further than the status of the final response."""
    connection.sendall(request)
    left, expects_status = MAX_RESPONSE_BYTES, True
    with connection.makefile("rb") as response:
        while line := response.readline(left):
            left -= len(line)
            if not expects_status:  # a header of an interim (1xx) response
                expects_status = not line.strip()
                continue
            found = _STATUS_LINE.match(line)
            if found is None:
                break
            if int(found[1]) >= HTTPStatus.OK:
                return int(found[1])
            expects_status = False
    raise _Failed("bad_response")
