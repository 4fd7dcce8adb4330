"""HTTPS requests whose temporary failures raise ArchiveUnavailableError."""

from __future__ import annotations

import json
import ssl
from collections.abc import Iterable, Mapping
from contextlib import suppress
from dataclasses import dataclass
from http import HTTPStatus
from typing import Any
from urllib.parse import urlsplit

import urllib3

from services.chassis.http_client import HttpClient, root_cause
from services.documents.archive.port import ArchiveUnavailableError

CONNECT_SECONDS, READ_SECONDS = 15.0, 15.0
"""The first also limits each write of a request body."""
MAX_BODY_BYTES, MAX_DETAIL_CHARACTERS = 1024 * 1024, 300
TEMPORARY = (HTTPStatus.REQUEST_TIMEOUT, HTTPStatus.TOO_MANY_REQUESTS)


@dataclass(frozen=True)
class Response:
    """A 2xx or 4xx response. The body is cut off at the request's limit."""

    host: str
    status: int
    body: bytes

    @property
    def ok(self) -> bool:
        return self.status < HTTPStatus.MULTIPLE_CHOICES

    def json(self) -> dict[str, Any]:
        """Return the body's JSON object, which is empty if there is none."""
        with suppress(ValueError, RecursionError):
            if isinstance(value := json.loads(self.body), dict):
                return value
        return {}

    def describe(self) -> str:
        """Return the status and the server's explanation as one line."""
        fields = self.json()
        names = ("error", "errorCode", "error_description", "message")
        reason = ": ".join(str(fields[name]) for name in names if fields.get(name))
        return one_line(f"{self.host} returned {self.status} {reason}")


def one_line(text: str) -> str:
    """Return another system's text in a form that can be stored and logged."""
    printable = "".join(each if each.isprintable() else " " for each in text)
    return printable[:MAX_DETAIL_CHARACTERS].strip()


class Https:
    """A client that reuses its connections and limits the size of responses."""

    def __init__(self, context: ssl.SSLContext) -> None:
        self._client = HttpClient(context)

    def request(
        self,
        url: str,
        headers: Mapping[str, str],
        body: bytes | Iterable[bytes] | None = None,
        *,
        read_seconds: float = READ_SECONDS,
        max_bytes: int = MAX_BODY_BYTES,
    ) -> Response:
        """POST the body, or GET if there is none. Raises ArchiveUnavailableError."""
        host = urlsplit(url).netloc
        try:
            with self._client.request(
                "GET" if body is None else "POST",
                url,
                headers=headers,
                data=body,
                timeout=(CONNECT_SECONDS, read_seconds),
                stream=True,
            ) as reply:
                content = reply.raw.read(max_bytes, decode_content=True)
                response = Response(host, reply.status_code, content)
        except (urllib3.exceptions.HTTPError, OSError) as error:
            raise ArchiveUnavailableError(one_line(f"{host}: {root_cause(error)}")) from error
        if response.status in TEMPORARY or response.status // 100 not in (2, 4):
            raise ArchiveUnavailableError(response.describe())
        return response

    def close(self) -> None:
        """Close the idle connections."""
        self._client.close()
