"""Generated RSA keys and certificates."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import UTC, datetime, timedelta
from functools import cache
from ipaddress import ip_address
from pathlib import Path

from cryptography import x509
from cryptography.hazmat.primitives import hashes, serialization
from cryptography.hazmat.primitives.asymmetric import rsa

VALIDITY = timedelta(days=365)


@dataclass(frozen=True)
class KeyPair:
    """A key and its certificate, which are also stored as PEM files."""

    key: rsa.RSAPrivateKey
    certificate: x509.Certificate
    key_file: Path
    certificate_file: Path


@cache
def _key(_name: str) -> rsa.RSAPrivateKey:
    """Return one key per name and process, because generating them is slow."""
    return rsa.generate_private_key(65537, 2048)


def issue(folder: Path, name: str, issuer: KeyPair | None = None, *, ip: str = "") -> KeyPair:
    """Create a key pair: a self-signed authority without `issuer`, a TLS server with `ip`."""
    key = _key(name)
    subject = x509.Name([x509.NameAttribute(x509.NameOID.COMMON_NAME, name)])
    signer, now = issuer.key if issuer else key, datetime.now(UTC)
    extensions: list[x509.ExtensionType] = [
        x509.SubjectKeyIdentifier.from_public_key(key.public_key()),
        x509.AuthorityKeyIdentifier.from_issuer_public_key(signer.public_key()),
        x509.KeyUsage(True, True, True, False, False, issuer is None, False, False, False),
        *([x509.SubjectAlternativeName([x509.IPAddress(ip_address(ip))])] if ip else []),
    ]
    builder = x509.CertificateBuilder(
        issuer_name=issuer.certificate.subject if issuer else subject,
        subject_name=subject,
        public_key=key.public_key(),
        serial_number=x509.random_serial_number(),
        not_valid_before=now - VALIDITY,
        not_valid_after=now + VALIDITY,
    ).add_extension(x509.BasicConstraints(ca=issuer is None, path_length=None), critical=True)
    for extension in extensions:
        builder = builder.add_extension(extension, critical=False)
    pair = KeyPair(
        key, builder.sign(signer, hashes.SHA256()), folder / f"{name}.key", folder / f"{name}.pem"
    )
    pem, pkcs8 = serialization.Encoding.PEM, serialization.PrivateFormat.PKCS8
    pair.key_file.write_bytes(key.private_bytes(pem, pkcs8, serialization.NoEncryption()))
    pair.certificate_file.write_bytes(pair.certificate.public_bytes(pem))
    return pair
