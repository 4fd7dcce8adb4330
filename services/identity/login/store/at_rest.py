"""Encryption at rest for secrets that must be read back, with keys stored outside the database."""

from __future__ import annotations

from nacl.encoding import Base64Encoder
from nacl.exceptions import CryptoError
from nacl.secret import SecretBox

from services.identity.settings import identity_settings


class DecryptionError(Exception):
    """The ciphertext was encrypted with an unknown key or for another owner."""


def encrypt(owner: str, secret: str) -> str:
    """Encrypt a secret with the first key, bound to `owner` to prevent reuse in another row."""
    box = SecretBox(bytes.fromhex(identity_settings().factor_keys[0]))
    return box.encrypt(f"{owner}\0{secret}".encode(), encoder=Base64Encoder).decode()


def decrypt(owner: str, sealed_text: str) -> str:
    """Decrypt a secret with any configured key. Raises DecryptionError."""
    for key in identity_settings().factor_keys:
        try:
            plain = SecretBox(bytes.fromhex(key)).decrypt(
                sealed_text.encode(), encoder=Base64Encoder
            )
        except CryptoError:
            continue
        stored_owner, _, secret = plain.decode().partition("\0")
        if stored_owner == owner:
            return secret
    raise DecryptionError
