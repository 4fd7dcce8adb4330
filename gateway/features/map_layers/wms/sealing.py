"""Encryption of a WMS's address and credentials, which the cases service stores unread."""

from __future__ import annotations

import hmac
from base64 import b64decode, b64encode

from nacl.exceptions import CryptoError
from nacl.secret import Aead

from gateway.features.map_layers.wms.protocol import Connection, WmsFailed


def seal(connection: Connection, secret: str, utility: str) -> str:
    """Encrypt a connection for one utility."""
    plain = connection.model_dump_json().encode()
    return b64encode(_cipher(secret).encrypt(plain, utility.encode())).decode()


def unseal(sealed: str, secret: str, utility: str) -> Connection:
    """Decrypt a connection. Raises WmsFailed if the secret has changed."""
    try:
        plain = _cipher(secret).decrypt(b64decode(sealed), utility.encode())
    except CryptoError, ValueError:
        raise WmsFailed("wms_credentials") from None
    return Connection.model_validate_json(plain)


def _cipher(secret: str) -> Aead:
    return Aead(hmac.digest(secret.encode(), b"wms connection", "sha256"))
