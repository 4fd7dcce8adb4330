"""The HTTP client for third-party web services.

Webhooks have their own, which connects only to the address that it has checked.
"""

from __future__ import annotations

import ssl
from email.utils import parsedate_to_datetime
from typing import Any

import requests
from requests.adapters import HTTPAdapter

from services.chassis import clock

MAX_SECONDS = 300.0


class HttpClient(requests.Session):
    """A session that follows no redirect, so that only the named host sees the credentials.

    With `tls`, it trusts only that context's authorities and ignores proxy settings.
    """

    def __init__(self, tls: ssl.SSLContext | None = None) -> None:
        super().__init__()
        if tls:
            self.trust_env = False
            self.mount("https://", _TlsAdapter(tls))

    def get_redirect_target(self, resp: requests.Response) -> None:
        """Treat a redirect as a final response."""

    def prepare_request(self, request: requests.Request) -> requests.PreparedRequest:
        """Stream a body without chunked encoding if the caller gave its length."""
        prepared = super().prepare_request(request)
        if "Content-Length" in prepared.headers:
            prepared.headers.pop("Transfer-Encoding", None)
        return prepared


class _TlsAdapter(HTTPAdapter):
    def __init__(self, tls: ssl.SSLContext) -> None:
        super().__init__()
        self.poolmanager.connection_pool_kw["ssl_context"] = tls

    def cert_verify(self, *_: Any, **__: Any) -> None:
        """The context verifies the server. The default would add certifi's authorities to it."""


def request(
    method: str,
    url: str,
    *,
    timeout: float | tuple[float, float],
    tls: ssl.SSLContext | None = None,
    **options: Any,
) -> requests.Response:
    """Send one request on a new connection. Raises `requests.RequestException`."""
    with HttpClient(tls) as client:
        return client.request(method, url, timeout=timeout, **options)


def root_cause(error: Exception) -> Exception:
    """Return the socket or TLS error that `requests` and urllib3 have wrapped, if there is one."""
    inner = error.__cause__ or error.__context__
    is_wrapper = type(error).__module__.startswith(("requests", "urllib3"))
    return root_cause(inner) if is_wrapper and isinstance(inner, Exception) else error


def pause_after(problem: Exception, shortest: float) -> float:
    """Return the seconds of the response's `Retry-After` (RFC 9110, 10.2.3), within bounds."""
    response = problem.response if isinstance(problem, requests.HTTPError) else None
    header = "" if response is None else response.headers.get("Retry-After", "")
    try:
        if header.isdecimal():
            seconds = float(header)
        else:
            seconds = (parsedate_to_datetime(header) - clock.now()).total_seconds()
    except ValueError, TypeError:
        return shortest
    return min(max(seconds, shortest), MAX_SECONDS)
