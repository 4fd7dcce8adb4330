"""The stand-in rejects the grants that Maskinporten's documentation rules out."""

from __future__ import annotations

import base64
import time

import jwt
import pytest
from cryptography.hazmat.primitives.serialization import Encoding

from deploy.sandbox.fiks.certificates import KeyPair
from deploy.sandbox.fiks.maskinporten import GRANT_TYPE, GrantError, Maskinporten

ISSUER = "https://127.0.0.1/"


@pytest.fixture
def maskinporten(ours: KeyPair) -> Maskinporten:
    server = Maskinporten("client", ours.certificate)
    server.issuer = ISSUER
    return server


def grant(named: KeyPair, signer: KeyPair, age: int = 0, life: int = 120, **changed: str) -> str:
    issued = int(time.time()) - age
    claims = {
        "aud": ISSUER,
        "iss": "client",
        "scope": "ks:fiks",
        "iat": issued,
        "exp": issued + life,
    }
    chain = [base64.b64encode(named.certificate.public_bytes(Encoding.DER)).decode()]
    return jwt.encode(claims | changed, jwt.Key.load(signer.key, "RS256"), headers={"x5c": chain})


def test_a_grant_is_used_once(maskinporten: Maskinporten, ours: KeyPair) -> None:
    valid = grant(ours, ours, jti="1")

    assert maskinporten.is_valid(maskinporten.exchange(GRANT_TYPE, valid)["access_token"])
    with pytest.raises(GrantError, match="used before"):
        maskinporten.exchange(GRANT_TYPE, valid)


def test_invalid_grants_are_rejected(
    maskinporten: Maskinporten, ours: KeyPair, theirs: KeyPair
) -> None:
    for problem, invalid in {
        "Signature verification failed": grant(ours, theirs),
        "Invalid assertion": grant(theirs, theirs),
        "lives too long": grant(ours, ours, life=121),
        "within 10 seconds": grant(ours, ours, age=11),
        "Audience": grant(ours, ours, aud=ISSUER.rstrip("/")),
        "invalid_scope": grant(ours, ours, scope="ks:annet"),
    }.items():
        with pytest.raises(GrantError, match=problem):
            maskinporten.exchange(GRANT_TYPE, invalid)
