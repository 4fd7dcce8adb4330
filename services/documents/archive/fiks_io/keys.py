"""Keys and certificates from PEM text that may have `\\n` for its line breaks."""

from __future__ import annotations

from dataclasses import dataclass
from functools import lru_cache

from cryptography import x509
from cryptography.exceptions import UnsupportedAlgorithm
from cryptography.hazmat.primitives.asymmetric.rsa import RSAPrivateKey
from cryptography.hazmat.primitives.serialization import load_pem_private_key

BEGIN = "-----BEGIN "


@dataclass(frozen=True)
class Identity:
    """A signing key, and its certificate followed by the issuers."""

    key: RSAPrivateKey
    chain: list[x509.Certificate]


def with_line_breaks(pem: str) -> str:
    """Replace each literal `\\n` with a line break."""
    return pem.replace("\\n", "\n")


def certificates(pem: str) -> list[x509.Certificate]:
    """Return at least one certificate. Raises ValueError."""
    try:
        return x509.load_pem_x509_certificates(with_line_breaks(pem).encode())
    except ValueError:
        raise ValueError("must be certificates in PEM format") from None


@lru_cache(maxsize=4)  # OpenSSL's check of a key is slow
def private_keys(pem: str) -> tuple[RSAPrivateKey, ...]:
    """Return at least one key. Raises ValueError, whose message quotes nothing of the text."""
    blocks = with_line_breaks(pem).split(BEGIN)[1:]
    try:
        found = [load_pem_private_key(f"{BEGIN}{block}".encode(), None) for block in blocks]
    except ValueError, TypeError, UnsupportedAlgorithm:
        found = []
    keys = tuple(key for key in found if isinstance(key, RSAPrivateKey))
    if not keys or len(keys) != len(found):
        raise ValueError("must be an unencrypted RSA key in PEM format")
    return keys
