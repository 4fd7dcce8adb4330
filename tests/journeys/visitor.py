"""Somebody with a browser: keeps cookies, proves that forms are its own, speaks the JSON API."""

from __future__ import annotations

import contextlib
from dataclasses import dataclass, field
from functools import cache
from http.cookies import SimpleCookie
from typing import Any, Self
from urllib.parse import urlsplit

import httpx

from deploy.local.description import Description
from gateway.settings import Portal
from tests.journeys import sessions
from tests.journeys.phones import NO_CERTIFICATES, Phones
from tests.support import seeded
from tests.support.described import Described

API = "/api/v1"
PASSWORD = "vann-og-avlop-2026"


@cache
def described(port: int, host: str) -> Described:
    """What the running gateway says of its API."""
    address = f"http://127.0.0.1:{port}{API}/openapi.json"
    return Described(httpx.get(address, headers={"Host": host}, timeout=30).json())


@dataclass
class Visitor:
    """One person at one portal. Requests go to the loopback under the portal's own host name."""

    bed: Description
    portal: Portal = "contractor"
    language: str = "nb"
    address: str = "127.0.0.1"
    """Where the requests come from: any address of the loopback, 127.0.0.0/8."""
    cookies: dict[str, str] = field(default_factory=dict)
    compares: bool = True
    """Each answer with the description of the API; that of an earlier release may not be whole."""
    transport: httpx.BaseTransport | None = None
    """Replaces the direct connection to the gateway."""

    def __post_init__(self) -> None:
        self._url = self.bed.base_url if self.portal == "contractor" else self.bed.operator_url
        self._host = urlsplit(self._url).netloc
        self._http = httpx.Client(
            base_url=f"http://127.0.0.1:{self.bed.port}",
            timeout=30,
            transport=self.transport
            or httpx.HTTPTransport(NO_CERTIFICATES, local_address=self.address),
        )

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_: object) -> None:
        self._http.close()

    def ask(self, method: str, path: str, **options: Any) -> httpx.Response:
        """One request; a full address, as the API gives for parts, is asked for as it is."""
        parts = urlsplit(path)
        target = parts.path + (f"?{parts.query}" if parts.query else "")
        headers = self.headers() | options.pop("headers", {})
        where = target if target.startswith(("/api/", "/hooks/")) else API + target
        answer = self._http.request(method, where, headers=headers, **options)
        if self.compares and where.startswith("/api/"):
            assert described(self.bed.port, self._host).faults(answer) == []
        for line in answer.headers.get_list("set-cookie"):
            self._keep(line)
        return answer

    def get(self, path: str, **options: Any) -> Any:
        """What it reads, when it may."""
        return self.did("GET", path, **options)

    def post(self, path: str, body: Any = None, **options: Any) -> Any:
        """What it is answered, when it works."""
        return self.did("POST", path, json={} if body is None else body, **options)

    def did(self, method: str, path: str, **options: Any) -> Any:
        """The JSON of a request that succeeded; says the problem when it did not."""
        answer = self.ask(method, path, **options)
        assert answer.is_success, f"{method} {path}: {answer.status_code} {answer.text}"
        return answer.json() if answer.content else None

    def refused(self, method: str, path: str, **options: Any) -> tuple[int, str]:
        """Status and code of a request that must not succeed."""
        answer = self.ask(method, path, **options)
        assert answer.headers["content-type"] == "application/problem+json", answer.text
        problem = answer.json()
        assert problem["status"] == answer.status_code
        assert problem["title"]
        return answer.status_code, problem["code"]

    def act(self, case_id: str, action: str, **body: Any) -> Any:
        """A move of a case."""
        return self.post(f"/cases/{case_id}/actions/{action}", body)

    def log_in(self, email: str, mobile: str) -> None:
        """Logged in, in a session that another test may have opened."""
        self.cookies = sessions.shared(self._url, email)
        if not self.cookies or not self.ask("GET", "/me").is_success:
            self.cookies = {}
            self.log_in_anew(email, mobile)

    def log_in_anew(self, email: str, mobile: str, password: str = PASSWORD) -> Any:
        """Password, then the code that comes by SMS: a session of one's own."""
        phones = Phones(self.bed.sandbox_url)
        with phones.code_to(mobile) as code:
            step = self.post("/sessions", {"email": email, "password": password})
            assert step["next"] == "factor"
        opened = self.post("/sessions/current/factor", {"method": "sms", "code": code()})
        sessions.share(self._url, email, self.cookies)
        return opened

    def upload(self, case_id: str, filename: str, content: bytes, kind: str, **more: Any) -> str:
        """A file in parts; its document id."""
        body = {"filename": filename, "size": len(content), "kind": kind, **more}
        upload = self.post(f"/cases/{case_id}/uploads", body)
        for part in upload["parts"]:
            start = (part["number"] - 1) * upload["part_size"]
            piece = content[start : start + part["size"]]
            self.did("PUT", part["url"], content=piece)
        return str(self.post(f"/uploads/{upload['upload_id']}/complete")["document_id"])

    def headers(self) -> dict[str, str]:
        """What a browser on our own page sends."""
        return {
            "Host": self._host,
            "Accept-Language": self.language,
            "Idempotency-Key": seeded.identifier(),
            "Cookie": "; ".join(f"{name}={value}" for name, value in self.cookies.items()),
            "X-CSRF-Token": self.cookies.get("__Host-csrf", ""),
        }

    def _keep(self, line: str) -> None:
        for name, morsel in SimpleCookie(line).items():
            if morsel["max-age"] == "0":
                with contextlib.suppress(KeyError):
                    del self.cookies[name]
            else:
                self.cookies[name] = morsel.value
