"""Service tokens: JWTs that identity signs for a caller and every service verifies offline.

They use Ed25519 (`EdDSA`), last five minutes, have type `service+jwt` and one audience per portal.
Keys are a JWK set in a file, which may hold two during rotation. The gateway never exposes a token
to clients.
"""

from __future__ import annotations

import json
from functools import lru_cache
from pathlib import Path
from typing import Any, Literal, get_args

import jwt
from jwt.algorithms import OKPAlgorithm

from services.chassis import clock
from services.chassis.messages import Actor

TYPE = "service+jwt"
LIFETIME_SECONDS = 300
ISSUER = "identity"
REREAD_SECONDS = 1.0
CACHE_SIZE = 2000
REUSE_SECONDS = 60
SIGNED_AUDIENCES = ("contractor", "operator", "system")
_REFUSED_HEADERS = {"jku", "jwk", "x5u", "x5c", "x5t", "crit", "b64"}
SignedAudience = Literal["contractor", "operator", "system"]


class TokenRefused(Exception):
    """The service token is invalid. The reason is for metrics and is not returned to the caller."""


def _keys(path: str) -> list[dict[str, Any]]:
    keys: list[dict[str, Any]] = json.loads(Path(path).read_text())["keys"]
    return keys


class TokenSigner:
    """Signs service tokens with the first of identity's private keys."""

    def __init__(self, path: str) -> None:
        self._path = path
        self._reused = lru_cache(maxsize=CACHE_SIZE)(lambda actor, at, _kid: self.sign(actor, at))

    def current(self, actor: Actor) -> str:
        """Return the same token for an unchanged actor for up to a minute.

        Each service then checks its signature once, instead of for every page. It is dated at the
        start of the minute, so that it is not in the future if the clock is set back.
        """
        minute = int(clock.now().timestamp() // REUSE_SECONDS * REUSE_SECONDS)
        return self._reused(actor, minute, _keys(self._path)[0]["kid"])

    def sign(self, actor: Actor, issued_at: int | None = None) -> str:
        """Return a five-minute service token for the actor.

        Raises ValueError for a public actor.
        """
        if actor.audience not in SIGNED_AUDIENCES:
            raise ValueError("cannot sign a token for the public audience")
        key = _keys(self._path)[0]
        now = issued_at or int(clock.now().timestamp())
        claims = {
            "iss": ISSUER,
            "aud": actor.audience,
            "sub": actor.user_id,
            "iat": now,
            "exp": now + LIFETIME_SECONDS,
            "actor": actor.model_dump(mode="json", exclude={"audience"}),
        }
        return jwt.encode(
            claims,
            _loaded(key),
            headers={"kid": key["kid"], "typ": TYPE},
        )


def _loaded(key: dict[str, Any]) -> jwt.Key:
    return jwt.Key.load(OKPAlgorithm.from_jwk(key), "EdDSA")


class TokenVerifier:
    """Verifies service tokens offline against the public key file.

    An unknown `kid` reloads the file, at most once a second so that forged ids cannot force reads.
    """

    def __init__(self, path: str) -> None:
        self._path = path
        self._known: dict[str, Any] = {}
        self._reread_at = float("-inf")
        self._proven = lru_cache(maxsize=CACHE_SIZE)(self._prove)

    def verify(self, token: str) -> Actor:
        """Return the token's actor. Raises TokenRefused unless the token is valid and unexpired.

        Signature checks are cached, because a session reuses its token.
        """
        try:
            claims, actor = self._proven(token)
            _ensure_fresh(claims)
            return actor
        except TokenRefused:
            raise
        except (jwt.PyJWTError, ValueError, TypeError, LookupError) as problem:
            raise TokenRefused(type(problem).__name__) from None

    def _prove(self, token: str) -> tuple[dict[str, Any], Actor]:
        """Verify everything but the token's expiry, and return its claims and actor."""
        header = jwt.get_unverified_header(token)
        _ensure_own_type(header)
        _ensure_no_foreign_key(header)
        claims = _claims(token, self._key(header))
        _ensure_one_audience(claims)
        _ensure_own_subject(claims)
        return claims, Actor.model_validate({**claims["actor"], "audience": claims["aud"]})

    def _key(self, header: dict[str, Any]) -> Any:
        kid = str(header.get("kid", ""))
        if kid not in self._known and clock.monotonic() - self._reread_at > REREAD_SECONDS:
            self._reread_at = clock.monotonic()
            self._known = {key["kid"]: _loaded(key) for key in _keys(self._path)}
        if kid not in self._known:
            raise TokenRefused("unknown key")
        return self._known[kid]


def _ensure_own_type(header: dict[str, Any]) -> None:
    """Reject a JWT of any other type (RFC 8725 3.11)."""
    if header.get("typ") != TYPE:
        raise TokenRefused("type")


def _ensure_no_foreign_key(header: dict[str, Any]) -> None:
    """Reject a header that supplies or links to its own key (RFC 8725 3.10)."""
    if not _REFUSED_HEADERS.isdisjoint(header):
        raise TokenRefused("header")


def _claims(token: str, key: Any) -> dict[str, Any]:
    """Verify the signature and return the claims.

    The algorithm is fixed, not read from the header.
    """
    claims: dict[str, Any] = jwt.decode(
        token,
        key,
        algorithms=["EdDSA"],
        audience=list(SIGNED_AUDIENCES),
        issuer=ISSUER,
        options={
            "require": ["exp", "iat", "aud", "sub", "iss"],
            "verify_exp": False,
            "verify_iat": False,
        },
    )
    return claims


def _ensure_fresh(claims: dict[str, Any]) -> None:
    """Check validity against `clock.now()`, which the sandbox may shift, allowing 5 s of skew."""
    now = clock.now().timestamp()
    issued, expires = float(claims["iat"]), float(claims["exp"])
    if not issued - 5 <= now < expires or expires - issued > LIFETIME_SECONDS:
        raise TokenRefused("time")


def _ensure_one_audience(claims: dict[str, Any]) -> None:
    """Require a single audience, not a list."""
    if claims["aud"] not in get_args(SignedAudience):
        raise TokenRefused("audience")


def _ensure_own_subject(claims: dict[str, Any]) -> None:
    """Require the token's subject to be the actor's user id."""
    actor = claims["actor"]
    if not isinstance(actor, dict) or claims["sub"] != actor.get("user_id", ""):
        raise TokenRefused("subject")
