"""Settings of the Fiks IO transport.

Keys are in the environment and not in files, because the parsers that the inspector starts get an
empty environment but share its file system.
"""

from __future__ import annotations

import ssl
from pathlib import Path
from typing import Self
from urllib.parse import urlsplit
from uuid import UUID

from pydantic import SecretStr, ValidationInfo, field_validator, model_validator
from pydantic_settings import BaseSettings, SettingsConfigDict

from services.documents.archive.fiks_io import keys

OPTIONAL = ("maskinporten_key_id", "fiks_io_ca", "staging_dir")
"""The others must be set, though only by an installation that uses this transport."""


class FiksIoSettings(BaseSettings):
    """The client at Maskinporten and the account at Fiks IO. All connections use verified TLS."""

    model_config = SettingsConfigDict(
        frozen=True, extra="ignore", hide_input_in_errors=True, env_ignore_empty=True
    )

    maskinporten_url: str = ""
    """Maskinporten's issuer: `https://maskinporten.no/`, or `https://test.maskinporten.no/`."""
    maskinporten_client_id: str = ""
    """Id of the Maskinporten client, which must have the scope `ks:fiks`."""
    maskinporten_certificate: str = ""
    """The enterprise certificate (virksomhetssertifikat) followed by its issuers, as PEM with `\\n`
    for line breaks. It identifies the client and signs the messages.
    """
    maskinporten_private_key: SecretStr = SecretStr("")
    """The enterprise certificate's RSA key, as unencrypted PEM with `\\n` for line breaks."""
    maskinporten_key_id: str = ""
    """The key's `kid`, if it is registered on the Maskinporten client."""
    fiks_io_api_url: str = ""
    """`https://api.fiks.ks.no`, or `https://api.fiks.test.ks.no`."""
    fiks_io_amqp_url: str = ""
    """`amqps://io.fiks.ks.no`, or `amqps://io.fiks.test.ks.no`. The default port is 5671."""
    fiks_io_integration_id: str = ""
    """`integrasjonId` of the portal's system in Fiks Protokoll."""
    fiks_io_integration_password: SecretStr = SecretStr("")
    """The integration's password."""
    fiks_io_account_id: str = ""
    """`kontoId` of the portal's account, which sends the messages and receives the replies."""
    fiks_io_private_key: SecretStr = SecretStr("")
    """The account's RSA key, which decrypts the replies, as unencrypted PEM with `\\n` for line
    breaks. While the key is being replaced, give both, one after the other.
    """
    fiks_io_ca: str = ""
    """Private certificate authorities to trust for Maskinporten and Fiks IO besides the system's,
    as PEM with `\\n` for line breaks.
    """
    staging_dir: Path | None = None

    @field_validator("*")
    @classmethod
    def _is_set(cls, value: object, about: ValidationInfo) -> object:
        if not value and about.field_name not in OPTIONAL:
            raise ValueError("must be set to use Fiks IO")
        return value

    @field_validator("fiks_io_integration_id", "fiks_io_account_id")
    @classmethod
    def _uuid(cls, text: str) -> str:
        try:
            return str(UUID(text))
        except ValueError:
            raise ValueError("must be a UUID") from None

    @field_validator("maskinporten_url", "fiks_io_api_url", "fiks_io_amqp_url")
    @classmethod
    def _encrypted_url(cls, text: str, about: ValidationInfo) -> str:
        scheme = "amqps" if about.field_name == "fiks_io_amqp_url" else "https"
        url = urlsplit(text)
        if text.removesuffix("/") != f"{scheme}://{url.netloc}" or "@" in text or not url.hostname:
            raise ValueError(f"must be {scheme}://HOST or {scheme}://HOST:PORT")
        _ = url.port  # parsed on access
        return text.removesuffix("/")

    @field_validator("fiks_io_integration_password")
    @classmethod
    def _header_value(cls, password: SecretStr) -> SecretStr:
        text = password.get_secret_value()
        if not (text.isascii() and text.isprintable()):
            raise ValueError("must be printable ASCII")
        return password

    @field_validator("maskinporten_private_key", "fiks_io_private_key")
    @classmethod
    def _readable_keys(cls, pem: SecretStr) -> SecretStr:
        keys.private_keys(pem.get_secret_value())
        return pem

    @field_validator("maskinporten_certificate", "fiks_io_ca")
    @classmethod
    def _readable_certificates(cls, pem: str) -> str:
        if pem:
            keys.certificates(pem)
        return pem

    @model_validator(mode="after")
    def _key_matches_certificate(self) -> Self:
        identity = self.identity()
        if identity.key.public_key() != identity.chain[0].public_key():
            raise ValueError(
                "MASKINPORTEN_PRIVATE_KEY is not the key of the first certificate in"
                " MASKINPORTEN_CERTIFICATE"
            )
        return self

    def identity(self) -> keys.Identity:
        """Return the enterprise certificate with its key."""
        key = keys.private_keys(self.maskinporten_private_key.get_secret_value())[0]
        return keys.Identity(key, keys.certificates(self.maskinporten_certificate))

    def tls_context(self) -> ssl.SSLContext:
        """Return a context that verifies the server's certificate and name."""
        context = ssl.create_default_context()
        if self.fiks_io_ca:
            context.load_verify_locations(cadata=keys.with_line_breaks(self.fiks_io_ca))
        return context
