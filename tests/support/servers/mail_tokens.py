"""A stand-in for Microsoft Entra's token endpoint, with an introspection endpoint for Dovecot.

Follows "Microsoft identity platform and the OAuth 2.0 client credentials flow", and the AADSTS
codes of "Microsoft Entra authentication and authorization error codes".
"""

from __future__ import annotations

import json
import ssl
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from threading import Thread
from urllib.parse import parse_qsl

TOKEN_PATH = "/made-up-tenant/oauth2/v2.0/token"
CLIENT_ID, CLIENT_SECRET, EXPIRED_SECRET = "made-up-client", "made-up~secret+&=", "old-secret"
SCOPE = "https://outlook.office365.com/.default"
TOKEN_LENGTH = 2000
"""Entra's tokens are too long for an SMTP command line."""

Answer = tuple[int, dict[str, object]]


@dataclass
class Tokens:
    """The issuer's state. A test revokes the tokens by clearing `valid`."""

    mailbox: str
    port: int = 0
    issued: int = 0
    valid: set[str] = field(default_factory=set)
    is_down: bool = False

    def answer(self, path: str, form: dict[str, str]) -> Answer:
        """Return the status and the JSON body."""
        if path == "/introspect":
            return 200, {"active": form.get("token") in self.valid, "username": self.mailbox}
        if self.is_down:
            return _error(503, "temporarily_unavailable", 90033)
        if path != TOKEN_PATH:
            return _error(400, "invalid_request", 90002)
        return _refusal(form) or self._issue()

    def _issue(self) -> Answer:
        self.issued += 1
        token = f"token-{self.issued}-".ljust(TOKEN_LENGTH, "x")
        self.valid.add(token)
        return 200, {"token_type": "Bearer", "expires_in": 3599, "access_token": token}


def _refusal(form: dict[str, str]) -> Answer | None:
    if form.get("grant_type") != "client_credentials":
        return _error(400, "unsupported_grant_type", 70003)
    if form.get("client_id") != CLIENT_ID:
        return _error(400, "unauthorized_client", 700016)
    if form.get("client_secret") != CLIENT_SECRET:
        has_expired = form.get("client_secret") == EXPIRED_SECRET
        return _error(401, "invalid_client", 7000222 if has_expired else 7000215)
    return None if form.get("scope") == SCOPE else _error(400, "invalid_scope", 70011)


def _error(status: int, error: str, code: int) -> Answer:
    description = f"AADSTS{code}: The request was rejected."
    return status, {"error": error, "error_description": description, "error_codes": [code]}


@contextmanager
def token_server(mailbox: str, tls: ssl.SSLContext) -> Iterator[Tokens]:
    """Serve an OAuth token endpoint for `mailbox` over HTTPS on loopback during the block."""
    tokens = Tokens(mailbox)

    class Handler(BaseHTTPRequestHandler):
        def do_POST(self) -> None:
            form = self.rfile.read(int(self.headers["Content-Length"])).decode()
            status, answer = tokens.answer(self.path, dict(parse_qsl(form)))
            body = json.dumps(answer).encode()
            self.send_response(status)
            self.send_header("Content-Type", "application/json")
            self.send_header("Content-Length", str(len(body)))
            self.end_headers()
            self.wfile.write(body)

        def log_message(self, *_: object) -> None:
            """Log nothing."""

    with ThreadingHTTPServer(("127.0.0.1", 0), Handler) as server:
        server.socket = tls.wrap_socket(server.socket, server_side=True)
        tokens.port = server.server_port
        Thread(target=server.serve_forever, args=(0.05,), daemon=True).start()
        try:
            yield tokens
        finally:
            server.shutdown()
