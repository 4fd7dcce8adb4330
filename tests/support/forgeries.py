"""Forged service tokens, by name, and the verifier checks that reject each.

`removed` lists the checks that must all be disabled before a forgery is accepted. It is empty for
malformed input that is not a token at all.
"""

from __future__ import annotations

import base64
import hmac
import json
from collections.abc import Callable
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import jwt
from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey
from jwt.algorithms import OKPAlgorithm

from services.chassis import clock
from services.chassis.messages import Actor

STAFF = Actor(
    audience="operator",
    user_id="u1",
    name="Siri",
    utility="fjordby",
    roles=frozenset({"caseworker", "administrator"}),
)


def new_key(kid: str) -> dict[str, Any]:
    """Generate a private key as a JWK."""
    jwk: dict[str, Any] = json.loads(OKPAlgorithm.to_jwk(Ed25519PrivateKey.generate()))
    return {**jwk, "kid": kid}


def public_half(key: dict[str, Any]) -> dict[str, Any]:
    """Return the JWK without its private part."""
    return {name: value for name, value in key.items() if name != "d"}


def encoded(value: Any) -> str:
    """Encode bytes or JSON as a base64url token segment."""
    raw = value if isinstance(value, bytes) else json.dumps(value).encode()
    return base64.urlsafe_b64encode(raw).rstrip(b"=").decode()


@dataclass(frozen=True)
class Mint:
    """Builds valid and tampered tokens with real keys; `public` is the verifier's key file."""

    keys: list[dict[str, Any]]
    public: Path

    @classmethod
    def at(cls, private: Path, public: Path) -> Mint:
        """Load the keys from an instance's key files."""
        return cls(json.loads(private.read_text())["keys"], public)

    @property
    def kid(self) -> str:
        """The id of the signing key."""
        return str(self.keys[0]["kid"])

    def header(self, **changed: Any) -> dict[str, Any]:
        """Return a valid header with overrides; None omits a field."""
        return _without_none({"kid": self.kid, "typ": "service+jwt", "alg": "EdDSA"} | changed)

    def claims(self, **changed: Any) -> dict[str, Any]:
        """Return valid claims with overrides; None omits a claim."""
        now = int(clock.now().timestamp())
        right = {
            "iss": "identity",
            "aud": "operator",
            "sub": STAFF.user_id,
            "iat": now,
            "exp": now + 300,
            "actor": STAFF.model_dump(mode="json"),
        }
        return _without_none(right | changed)

    def sign(self, header: Any, claims: Any, key: dict[str, Any] | None = None) -> str:
        """Sign the header and claims with Ed25519, by default with the real signing key."""
        signed = f"{encoded(header)}.{encoded(claims)}"
        private: Any = OKPAlgorithm.from_jwk(key or self.keys[0])
        return f"{signed}.{encoded(private.sign(signed.encode()))}"

    def right(self) -> str:
        """Return a valid token."""
        return self.sign(self.header(), self.claims())

    def saying(self, **changed: Any) -> str:
        """Return a correctly signed token with overridden claims."""
        return self.sign(self.header(), self.claims(**changed))

    def headed(self, **changed: Any) -> str:
        """Return a correctly signed token with overridden header fields."""
        return self.sign(self.header(**changed), self.claims())

    def edited(self, **changed: Any) -> str:
        """Return a token whose claims were changed after signing."""
        header, _, signature = self.right().split(".")
        return f"{header}.{encoded(self.claims(**changed))}.{signature}"

    def raised(self, **actor: Any) -> str:
        """Return a token whose actor was replaced after signing."""
        return self.edited(actor=STAFF.model_copy(update=actor).model_dump(mode="json"))

    def hmac(self) -> str:
        """Return a token signed with HS256, using the public key as the shared secret."""
        signed = f"{encoded(self.header(alg='HS256'))}.{encoded(self.claims())}"
        secret = hmac.digest(self.keys[0]["x"].encode(), signed.encode(), "sha256")
        return f"{signed}.{encoded(secret)}"

    def unsigned(self, algorithm: str) -> str:
        """Return a token with the given `alg` and an empty signature."""
        return f"{encoded(self.header(alg=algorithm))}.{encoded(self.claims())}."

    def half_signed(self) -> str:
        """Return a token with only the first half of its signature."""
        header, claims, signature = self.parts()
        half = base64.urlsafe_b64decode(signature + "==")[:32]
        return f"{header}.{claims}.{encoded(half)}"

    def strangers(self, **header: Any) -> str:
        """Return a token signed with a foreign key that reuses the real key id."""
        return self.sign(self.header(**header), self.claims(), new_key(self.kid))

    def bringing_its_key(self) -> str:
        """Return a token signed with a foreign key that is embedded in the `jwk` header."""
        key = new_key(self.kid)
        return self.sign(self.header(jwk=public_half(key)), self.claims(), key)

    def parts(self) -> list[str]:
        """Return the header, claims and signature of a valid token."""
        return self.right().split(".")


def _without_none(fields: dict[str, Any]) -> dict[str, Any]:
    return {name: value for name, value in fields.items() if value is not None}


def _in(seconds: int) -> int:
    return int(clock.now().timestamp()) + seconds


@dataclass(frozen=True)
class Forgery:
    """A forged token's builder and the checks that reject it."""

    make: Callable[[Mint], str]
    removed: tuple[str, ...] = ()


FORGERIES: dict[str, Forgery] = {
    "algorithm none": Forgery(lambda m: m.unsigned("none"), ("signature",)),
    "algorithm nOnE": Forgery(lambda m: m.unsigned("nOnE"), ("signature",)),
    "HS256 with the public key": Forgery(Mint.hmac, ("algorithm",)),
    "another algorithm named": Forgery(lambda m: m.headed(alg="ES256"), ("signature",)),
    "a stranger's key of the same name": Forgery(Mint.strangers, ("signature",)),
    "a stranger's key brought along": Forgery(
        Mint.bringing_its_key, ("foreign key", "key from header")
    ),
    "portal edited": Forgery(lambda m: m.edited(aud="system"), ("signature",)),
    "role edited": Forgery(lambda m: m.raised(roles=frozenset({"auditor"})), ("signature",)),
    "utility edited": Forgery(lambda m: m.raised(utility="ovingsvann"), ("signature",)),
    "firm edited": Forgery(lambda m: m.raised(firm_id="another"), ("signature",)),
    "life edited": Forgery(lambda m: m.edited(exp=_in(290)), ("signature",)),
    "signature of another token": Forgery(
        lambda m: ".".join([*m.parts()[:2], m.saying(sub="u2").rpartition(".")[2]]),
        ("signature",),
    ),
    "no signature": Forgery(lambda m: ".".join([*m.parts()[:2], ""]), ("signature",)),
    "signature cut short": Forgery(Mint.half_signed, ("signature",)),
    "no type": Forgery(lambda m: m.headed(typ=None), ("type",)),
    "type JWT": Forgery(lambda m: m.headed(typ="JWT"), ("type",)),
    "type of an id token": Forgery(lambda m: m.headed(typ="id_token+jwt"), ("type",)),
    "key by address (jku)": Forgery(
        lambda m: m.headed(jku="https://keys.example/jwks"), ("foreign key",)
    ),
    "key in the header (jwk)": Forgery(
        lambda m: m.headed(jwk=public_half(m.keys[0])), ("foreign key",)
    ),
    "certificate by address (x5u)": Forgery(
        lambda m: m.headed(x5u="https://keys.example/c"), ("foreign key",)
    ),
    "certificate in the header (x5c)": Forgery(lambda m: m.headed(x5c=["MIIB"]), ("foreign key",)),
    "thumbprint of a certificate (x5t)": Forgery(lambda m: m.headed(x5t="abc"), ("foreign key",)),
    "key without a name": Forgery(lambda m: m.headed(kid=None), ("known key",)),
    "key of an unknown name": Forgery(lambda m: m.headed(kid="unknown"), ("known key",)),
    "key named by a path": Forgery(lambda m: m.headed(kid="../../../dev/null"), ("known key",)),
    "key named as another of ours": Forgery(
        lambda m: m.headed(kid=m.keys[-1]["kid"]), ("signature",)
    ),
    "expired": Forgery(lambda m: m.saying(iat=_in(-400), exp=_in(-100)), ("fresh",)),
    "expires this second": Forgery(lambda m: m.saying(iat=_in(-300), exp=_in(0)), ("fresh",)),
    "issued in the future": Forgery(lambda m: m.saying(iat=_in(60), exp=_in(360)), ("fresh",)),
    "too long a life": Forgery(lambda m: m.saying(exp=_in(3600)), ("fresh",)),
    "lives for ever": Forgery(lambda m: m.saying(exp=float("inf")), ("fresh",)),
    "no expiry": Forgery(lambda m: m.saying(exp=None), ("claims", "fresh")),
    "no time of issue": Forgery(lambda m: m.saying(iat=None), ("claims", "fresh")),
    "no portal": Forgery(lambda m: m.saying(aud=None), ("claims", "audience")),
    "an unknown portal": Forgery(lambda m: m.saying(aud="elsewhere"), ("claims", "audience")),
    "the portal of strangers": Forgery(lambda m: m.saying(aud="public"), ("claims", "audience")),
    "several portals": Forgery(lambda m: m.saying(aud=["operator", "system"]), ("audience",)),
    "no issuer": Forgery(lambda m: m.saying(iss=None), ("claims",)),
    "another issuer": Forgery(lambda m: m.saying(iss="https://login.example"), ("claims",)),
    "no subject": Forgery(lambda m: m.saying(sub=None), ("claims", "subject")),
    "another subject than the actor": Forgery(lambda m: m.saying(sub="u2"), ("subject",)),
    "no actor": Forgery(lambda m: m.saying(actor=None)),
    "an actor that is a text": Forgery(lambda m: m.saying(actor="u1")),
    "a token inside a token": Forgery(lambda m: m.sign(m.header(cty="JWT"), m.right())),
    "claims that are a list": Forgery(lambda m: m.sign(m.header(), [m.claims()])),
    "claims that are not JSON": Forgery(lambda m: m.sign(m.header(), b"vann")),
    "cut in the middle": Forgery(lambda m: m.right()[: len(m.right()) // 2]),
    "a fourth part": Forgery(lambda m: m.right() + ".more"),
    "encrypted, five parts": Forgery(lambda m: ".".join([*m.parts(), "a", "b"])),
    "not a token": Forgery(lambda _: "vann"),
}


def _loosely(**changed: Any) -> Callable[..., Any]:
    """Return `jwt.decode` with some checks disabled."""
    real = jwt.decode

    def decode(token: str, key: Any, **told: Any) -> Any:
        told |= {name: value for name, value in changed.items() if name != "options"}
        told["options"] = told["options"] | changed.get("options", {})
        return real(token, key, **told)

    return decode


def _believing_the_algorithm(mint: Mint) -> Callable[..., Any]:
    """Return a `jwt.decode` that trusts the header's algorithm (algorithm confusion)."""
    real = jwt.decode

    def decode(token: str, key: Any, **told: Any) -> Any:
        output = jwt.get_unverified_header(token)["alg"]
        shared = jwt.Key.load(mint.keys[0]["x"], output) if output.startswith("HS") else key
        return real(token, shared, **{**told, "algorithms": [output]})

    return decode


def _nothing(*_: Any) -> None:
    """A no-op replacement for a check."""


def _audience_or_staff(claims: dict[str, Any]) -> None:
    """Replace the audience check by assuming the operator audience."""
    claims["aud"] = "operator"


_FREE = {"verify_aud": False, "verify_iss": False, "require": []}
REMOVALS: dict[str, tuple[str, Callable[[Mint], Any]]] = {
    "signature": ("jwt.decode", lambda _: _loosely(options={"verify_signature": False})),
    "algorithm": ("jwt.decode", _believing_the_algorithm),
    "claims": ("jwt.decode", lambda _: _loosely(options=_FREE, audience=None, issuer=None)),
    "type": ("_ensure_own_type", lambda _: _nothing),
    "foreign key": ("_ensure_no_foreign_key", lambda _: _nothing),
    "fresh": ("_ensure_fresh", lambda _: _nothing),
    "audience": ("_ensure_one_audience", lambda _: _audience_or_staff),
    "subject": ("_ensure_own_subject", lambda _: _nothing),
    "known key": (
        "TokenVerifier._key",
        lambda m: lambda _self, _header: jwt.PyJWK(public_half(m.keys[0]), "EdDSA"),
    ),
    "key from header": (
        "TokenVerifier._key",
        lambda _: lambda _self, header: jwt.PyJWK(header["jwk"], "EdDSA"),
    ),
}
"""For each check, the name to patch in `services.chassis.tokens` and its replacement."""
