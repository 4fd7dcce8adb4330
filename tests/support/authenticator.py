"""A software WebAuthn authenticator that creates passkeys and signs challenges."""

from __future__ import annotations

import base64
import hashlib
import json
from dataclasses import dataclass, field
from typing import Any

import cbor2
from cryptography.hazmat.primitives import hashes
from cryptography.hazmat.primitives.asymmetric import ec, ed25519, padding, rsa

from tests.support import seeded

PRESENT, VERIFIED, WITH_KEY = 0x01, 0x04, 0x40
SYNCED = 0x18
"""The flags "backup eligible" and "backed up"."""
ES256, EDDSA, RS256 = -7, -8, -257


def base64url(data: bytes) -> str:
    return base64.urlsafe_b64encode(data).decode().rstrip("=")


@dataclass
class Authenticator:
    """One passkey for one origin. Tests can falsify each field of its responses."""

    origin: str
    rp_id: str
    counter: int = 0
    credential_id: bytes = field(default_factory=lambda: seeded.generator().randbytes(32))
    algorithm: int = ES256
    flags: int = PRESENT | VERIFIED
    step: int = 1
    """The signature counter's increment per use; 0 for a synced passkey."""
    transports: tuple[str, ...] = ()

    def __post_init__(self) -> None:
        self._key: Any = {
            ES256: lambda: ec.generate_private_key(ec.SECP256R1()),
            EDDSA: ed25519.Ed25519PrivateKey.generate,
            RS256: lambda: rsa.generate_private_key(65537, 2048),
        }[self.algorithm]()
        self._user_handle = ""

    def make(self, options: dict[str, Any], **lies: Any) -> str:
        """Return the response to `navigator.credentials.create`."""
        data = self._client("webauthn.create", options["challenge"], lies)
        self._user_handle = options["user"]["id"]
        attestation = {
            "fmt": "none",
            "attStmt": {},
            "authData": self._state(self.flags | WITH_KEY, lies) + self._public(),
        }
        return self._answer(
            {
                "clientDataJSON": base64url(data),
                "attestationObject": base64url(cbor2.dumps(attestation)),
                "transports": self.transports,
            }
        )

    def sign(self, options: dict[str, Any], **lies: Any) -> str:
        """Return the response to `navigator.credentials.get`."""
        self.counter += self.step
        data = self._client("webauthn.get", options["challenge"], lies)
        state = self._state(self.flags, lies)
        scheme = {
            ES256: [ec.ECDSA(hashes.SHA256())],
            EDDSA: [],
            RS256: [padding.PKCS1v15(), hashes.SHA256()],
        }[self.algorithm]
        signed = self._key.sign(state + hashlib.sha256(data).digest(), *scheme)
        return self._answer(
            {
                "clientDataJSON": base64url(data),
                "authenticatorData": base64url(state),
                "signature": base64url(lies.get("signature", signed)),
                "userHandle": lies.get("user_handle", self._user_handle),
            }
        )

    def _answer(self, response: dict[str, Any]) -> str:
        name = base64url(self.credential_id)
        return json.dumps({"id": name, "rawId": name, "type": "public-key", "response": response})

    def _client(self, kind: str, challenge: str, lies: dict[str, Any]) -> bytes:
        fields = {
            "type": kind,
            "challenge": lies.get("challenge", challenge),
            "origin": lies.get("origin", self.origin),
        }
        return json.dumps(fields).encode()

    def _state(self, flags: int, lies: dict[str, Any]) -> bytes:
        host = hashlib.sha256(str(lies.get("rp_id", self.rp_id)).encode()).digest()
        count = int(lies.get("counter", self.counter))
        return host + bytes([lies.get("flags", flags)]) + count.to_bytes(4, "big")

    def _public(self) -> bytes:
        length = len(self.credential_id).to_bytes(2, "big")
        return bytes(16) + length + self.credential_id + cbor2.dumps(self._cose_key())

    def _cose_key(self) -> dict[int, int | bytes]:
        public = self._key.public_key()
        if self.algorithm == EDDSA:
            return {1: 1, 3: EDDSA, -1: 6, -2: public.public_bytes_raw()}
        numbers = public.public_numbers()
        if self.algorithm == RS256:
            return {1: 3, 3: RS256, -1: numbers.n.to_bytes(256), -2: numbers.e.to_bytes(3)}
        return {1: 2, 3: ES256, -1: 1, -2: numbers.x.to_bytes(32), -3: numbers.y.to_bytes(32)}
