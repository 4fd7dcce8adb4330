"""Encryption of secrets in events with the notify service's public key (X25519 sealed box)."""

from __future__ import annotations

from pathlib import Path

from nacl.encoding import Base64Encoder
from nacl.exceptions import CryptoError
from nacl.public import PrivateKey, PublicKey, SealedBox

from services.chassis.settings import settings


def seal(secret: str) -> str:
    """Encrypt a secret for notify alone, so it is safe in outboxes, inboxes and dead letters."""
    key = PublicKey(Path(settings().seal_public_key).read_bytes().strip(), Base64Encoder)
    return SealedBox(key).encrypt(secret.encode(), Base64Encoder).decode()


def unseal(sealed: str, private_key_file: str) -> str:
    """Decrypt a sealed secret just before sending. Raises ValueError if the key does not match."""
    key = PrivateKey(Path(private_key_file).read_bytes().strip(), Base64Encoder)
    try:
        return SealedBox(key).decrypt(sealed.encode(), Base64Encoder).decode()
    except CryptoError:
        raise ValueError("not sealed to this key") from None
