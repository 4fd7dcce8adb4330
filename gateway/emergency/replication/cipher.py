"""Authenticated encryption of the messages between gateways (XChaCha20-Poly1305).

Decryption is the authentication: libsodium verifies the tag in constant time, and `PEER_SECRET`
itself is never sent. Requests carry no timestamp, so clock skew cannot stop replication. A replayed
request is harmless, because merging is idempotent and expired reports are refused.
"""

from __future__ import annotations

import hmac

from nacl.exceptions import CryptoError
from nacl.secret import Aead
from pydantic import BaseModel


class NotAuthentic(Exception):
    """The message was encrypted with another secret, was altered, or answers another request."""


class Cipher:
    """Encrypts requests and replies with a key derived from `PEER_SECRET`."""

    def __init__(self, secret: str) -> None:
        self._aead = Aead(hmac.digest(secret.encode(), b"spool replication", "sha256"))

    def encrypt(self, message: BaseModel, reply_to: bytes = b"") -> bytes:
        """Encrypt a request, or the reply to the encrypted request `reply_to`."""
        plain = message.model_dump_json().encode()
        return bytes(self._aead.encrypt(plain, reply_to[: Aead.NONCE_SIZE]))

    def decrypt(self, body: bytes, reply_to: bytes = b"") -> bytes:
        """Return a message's JSON. Raises NotAuthentic."""
        try:
            return self._aead.decrypt(body, reply_to[: Aead.NONCE_SIZE])
        except CryptoError:
            raise NotAuthentic from None
