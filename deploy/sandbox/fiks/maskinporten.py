"""Maskinporten's validation of JWT grants, after Digdir's "JWT grant" and "/token endpoint"."""

from __future__ import annotations

import base64
import secrets
import time
from typing import Any

import jwt
from cryptography import x509
from cryptography.exceptions import InvalidSignature

GRANT_TYPE = "urn:ietf:params:oauth:grant-type:jwt-bearer"
SCOPE = "ks:fiks"
MAX_SKEW_SECONDS, MAX_GRANT_SECONDS = 10, 120


class GrantError(Exception):
    """An OAuth error: its code and its description."""


class Maskinporten:
    """One client with the scope `ks:fiks`, whose certificate `authority` must have issued.

    `keys` holds the client's registered certificates by `kid`. `clock_offset` is added to the time,
    for a portal that runs with CLOCK_OFFSET.
    """

    def __init__(self, client_id: str, authority: x509.Certificate) -> None:
        self.client_id, self._authority = client_id, authority
        self.issuer = ""
        self.keys: dict[str, x509.Certificate] = {}
        self.token_seconds, self.clock_offset = 120, 0.0
        self.tokens: dict[str, float] = {}
        """Every issued token, with the time at which it expires."""
        self._used: set[str] = set()

    def exchange(self, grant_type: str, grant: str) -> dict[str, Any]:
        """Return the token response. Raises GrantError."""
        if grant_type != GRANT_TYPE:
            raise GrantError("unsupported_grant_type", "Only JWT grants are supported")
        claims = self._claims(grant)
        if abs(claims["iat"] - self._now()) >= MAX_SKEW_SECONDS:
            raise GrantError("invalid_grant", "Issue time is not within 10 seconds of our clock")
        if claims["exp"] <= self._now() or claims["exp"] - claims["iat"] > MAX_GRANT_SECONDS:
            raise GrantError("invalid_grant", "The grant has expired or lives too long")
        if claims["scope"] != SCOPE:
            raise GrantError("invalid_scope", "The client does not have this scope")
        if claims.get("jti", grant) in self._used:
            raise GrantError("invalid_grant", "The grant has been used before")
        self._used.add(claims.get("jti", grant))
        token = secrets.token_urlsafe(600)  # as long as the real JWT
        self.tokens[token] = self._now() + self.token_seconds
        return {
            "access_token": token,
            "token_type": "Bearer",
            "expires_in": self.token_seconds,
            "scope": SCOPE,
        }

    def is_valid(self, token: str) -> bool:
        """Return whether the token was issued here and has not expired."""
        return self.tokens.get(token, 0.0) > self._now()

    def expire_tokens(self) -> None:
        """End the life of every issued token."""
        self.tokens.update(dict.fromkeys(self.tokens, 0.0))

    def _now(self) -> float:
        return time.time() + self.clock_offset

    def _claims(self, grant: str) -> dict[str, Any]:
        try:
            header = jwt.get_unverified_header(grant)
            key: Any = self._certificate(header).public_key()
            return jwt.decode(
                grant,
                jwt.Key.load(key, header["alg"]),
                ["RS256", "RS384", "RS512"],
                audience=self.issuer,
                issuer=self.client_id,
                options={
                    "require": ["aud", "iss", "iat", "exp", "scope"],
                    "verify_iat": False,
                    "verify_exp": False,
                },
            )
        except (jwt.PyJWTError, InvalidSignature, LookupError, ValueError) as error:
            raise GrantError("invalid_grant", f"Invalid assertion. {error}") from error

    def _certificate(self, header: dict[str, Any]) -> x509.Certificate:
        if self.keys or "kid" in header:  # a client with registered keys must name one
            return self.keys[header["kid"]]
        certificate = x509.load_der_x509_certificate(base64.b64decode(header["x5c"][0]))
        certificate.verify_directly_issued_by(self._authority)
        return certificate
