"""Key pairs of one instance: identity's signing keys and notify's encryption (sealing) key.

There are two signing keys (RFC 8037, Ed25519). The first signs. Every verifier already knows the
second, so keys are rotated by changing their order.
"""

import base64
import json
import uuid

from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey
from nacl.public import PrivateKey

from deploy.local.paths import DataFolder, write_private


def _base64url(raw: bytes) -> str:
    return base64.urlsafe_b64encode(raw).rstrip(b"=").decode()


def signing_key() -> dict[str, str]:
    """Generate a private JSON Web Key with a new `kid`."""
    key = Ed25519PrivateKey.generate()
    return {
        "kty": "OKP",
        "crv": "Ed25519",
        "use": "sig",
        "alg": "EdDSA",
        "kid": uuid.uuid4().hex,
        "x": _base64url(key.public_key().public_bytes_raw()),
        "d": _base64url(key.private_bytes_raw()),
    }


def public_key_of(key: dict[str, str]) -> dict[str, str]:
    """Return a JSON Web Key without its private part."""
    return {field: value for field, value in key.items() if field != "d"}


def ensure_keys(data: DataFolder) -> None:
    """Generate the missing key files.

    Each public key is written last, so its presence shows that the private key was stored.
    """
    token_private = data.keys / "token-private.json"
    token_public = data.keys / "token-public.json"
    if not token_public.exists():
        keys = [signing_key(), signing_key()]
        write_private(token_private, json.dumps({"keys": keys}, indent=2))
        write_private(
            token_public, json.dumps({"keys": [public_key_of(key) for key in keys]}, indent=2)
        )

    seal_private = data.keys / "seal-private.key"
    seal_public = data.keys / "seal-public.key"
    if not seal_public.exists():
        seal = PrivateKey.generate()
        write_private(seal_private, base64.b64encode(bytes(seal)).decode())
        write_private(seal_public, base64.b64encode(bytes(seal.public_key)).decode())
