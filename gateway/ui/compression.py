"""Compression of HTML responses, where it cannot leak a secret.

The size of a compressed page reveals whether text that an attacker put in the URL also occurs
elsewhere on it (BREACH). A page is therefore compressed only if another site cannot have chosen
its URL, or if the request has no cookies and thus the page has no secrets.
"""

from __future__ import annotations

import gzip

from fastapi import Request, Response

LEVEL = 4
MIN_BYTES = 1400
"""A smaller body fits in one packet anyway."""


def is_safe_to_compress(request: Request) -> bool:
    """Return whether the response's size is useless to an attacker on another site."""
    headers = request.headers
    if "cookie" not in headers:
        return True
    if headers.get("sec-fetch-site") not in {"same-origin", "none"}:
        return False
    # A page opened by another site repeats its query in the same-origin requests of its scripts.
    return headers.get("sec-fetch-mode") == "navigate" or not request.url.query


def compress(request: Request, response: Response) -> None:
    """Gzip the response to a GET request in place, if the client accepts that and it is safe."""
    wanted = request.method == "GET" and "gzip" in request.headers.get("accept-encoding", "")
    if wanted and len(response.body) >= MIN_BYTES and is_safe_to_compress(request):
        response.body = gzip.compress(response.body, LEVEL)
        response.headers["Content-Encoding"] = "gzip"
        response.headers["Content-Length"] = str(len(response.body))
