"""Authorization codes and tokens of the simulated SSO provider, including invalid ones."""

from __future__ import annotations

import base64
import hashlib
import json
import secrets
import time
from dataclasses import dataclass, field
from typing import Any

import jwt
from cryptography.hazmat.primitives.asymmetric import rsa
from jwt.algorithms import RSAAlgorithm

from .faults import Mode
from .oidc_people import Person

CODE_SECONDS = 60
TOKEN_SECONDS = 600


@dataclass(frozen=True)
class AuthorizationParameters:
    """The parameters of the portal's authorization request."""

    client_id: str
    redirect_uri: str
    state: str
    nonce: str
    challenge: str
    scope: str


@dataclass(frozen=True)
class _Issued:
    asked: AuthorizationParameters
    sub: str
    until: float


def _new_key() -> rsa.RSAPrivateKey:
    return rsa.generate_private_key(public_exponent=65537, key_size=2048)


@dataclass
class Tokens:
    """Issues single-use authorization codes, refresh tokens and signed ID tokens."""

    key: rsa.RSAPrivateKey = field(default_factory=_new_key)
    kid: str = field(default_factory=secrets.token_urlsafe)
    _codes: dict[str, _Issued] = field(default_factory=dict)
    _refresh: dict[str, tuple[str, str]] = field(default_factory=dict)

    def jwks(self) -> dict[str, Any]:
        """Return the public signing key as a JSON Web Key Set."""
        public = RSAAlgorithm.to_jwk(self.key.public_key(), as_dict=True)
        return {
            "keys": [{"use": "sig", "kid": self.kid, **{n: public[n] for n in ("kty", "n", "e")}}]
        }

    def code_for(self, asked: AuthorizationParameters, sub: str) -> str:
        """Issue an authorization code. `sub` identifies the account, and `redeem` returns it."""
        code = secrets.token_urlsafe(24)
        self._codes[code] = _Issued(asked, sub, time.monotonic() + CODE_SECONDS)
        return code

    def redeem(self, code: str, client_id: str, redirect_uri: str, verifier: str) -> _Issued | None:
        """Return a code's grant, or None if validation fails. The code is consumed either way."""
        issued = self._codes.pop(code, None)
        if issued is None or time.monotonic() > issued.until:
            return None
        digest = hashlib.sha256(verifier.encode()).digest()
        challenge = base64.urlsafe_b64encode(digest).rstrip(b"=").decode()
        presented = (client_id, redirect_uri, challenge)
        requested = (issued.asked.client_id, issued.asked.redirect_uri, issued.asked.challenge)
        return issued if presented == requested else None

    def refresh_for(self, sub: str, client_id: str) -> str:
        """Issue a refresh token for an account and client."""
        token = secrets.token_urlsafe(24)
        self._refresh[token] = (sub, client_id)
        return token

    def refreshed(self, token: str, client_id: str) -> str | None:
        """Return the token's subject. It stays valid after use, as at Entra ID and Keycloak."""
        sub, owner = self._refresh.get(token, ("", ""))
        return sub if sub and owner == client_id else None

    def end_session(self, sub: str) -> None:
        """Invalidate the person's refresh tokens."""
        self._refresh = {token: of for token, of in self._refresh.items() if of[0] != sub}

    def id_token(
        self, issuer: str, client_id: str, person: Person, nonce: str, wrong: Mode | None
    ) -> str:
        """Issue an ID token signed with RS256.

        `wrong` selects a defect that clients must reject.
        """
        now = int(time.time())
        claims = {
            "iss": issuer,
            "aud": client_id,
            "iat": now,
            "auth_time": now,
            "exp": now + TOKEN_SECONDS,
            **({"nonce": nonce} if nonce else {}),
            **person.claims(),
        }
        defects: dict[str, dict[str, Any]] = {
            "wrong-nonce": {"nonce": "another"},
            "wrong-aud": {"aud": "somebody-else"},
            "wrong-issuer": {"iss": "https://login.example"},
            "expired": {"iat": now - 7200, "exp": now - 3600},
        }
        claims |= defects.get(wrong or "", {})
        if wrong == "alg-none":
            return _unsigned(claims)
        key = _new_key() if wrong in ("unknown-kid", "wrong-key") else self.key
        kid = "unknown" if wrong == "unknown-kid" else self.kid
        return jwt.encode(claims, jwt.Key.load(key, "RS256"), headers={"kid": kid})


def _unsigned(claims: dict[str, Any]) -> str:
    """Build an unsigned token with `alg: none`."""
    parts = (json.dumps(part).encode() for part in ({"alg": "none"}, claims))
    header, body = (base64.urlsafe_b64encode(part).rstrip(b"=").decode() for part in parts)
    return f"{header}.{body}."
