"""The Fiks IO stand-in (deploy/sandbox/fiks/README.md) on a testbed's broker.

with Fiks(tmp_path, testbed.amqp_admin) as fiks:
    ...  # start the inspector with `fiks.environment`, and send to `fiks.recipient`
    fiks.faults.add("send", "503")
    assert fiks.records.entries[0].latest("tittel") == "Søknad"
"""

from __future__ import annotations

import os
from pathlib import Path

from deploy.sandbox.fiks.records import Records
from deploy.sandbox.fiks.server import FiksServer


def fiks_arkiv_schemas() -> Path | None:
    """Return the folder of KS's XSD files, or None if OFFICIAL_SCHEMAS is not set."""
    folder = os.environ.get("OFFICIAL_SCHEMAS")
    return Path(folder) / "fiks-arkiv-v1" if folder else None


def as_setting(*pem_files: Path) -> str:
    """Return PEM files as one line, as `site.env` has them."""
    return "".join(file.read_text() for file in pem_files).replace("\n", "\\n")


class Fiks(FiksServer):
    """The stand-in with generated keys. It validates messages if OFFICIAL_SCHEMAS is set."""

    def __init__(self, folder: Path, broker_url: str) -> None:
        folder.mkdir(parents=True, exist_ok=True)
        super().__init__(folder, broker_url, fiks_arkiv_schemas())

    @property
    def recipient(self) -> str:
        """The archive's account id."""
        return self.archive_id

    @property
    def records(self) -> Records:
        """The folders and entries that the archive has filed."""
        return self.archive.records

    @property
    def environment(self) -> dict[str, str]:
        """The settings that point the Fiks IO transport at the running stand-in."""
        authority, enterprise = self.authority.certificate_file, self.enterprise_keys
        return {
            "MASKINPORTEN_URL": self.maskinporten.issuer,
            "MASKINPORTEN_CLIENT_ID": self.maskinporten.client_id,
            "MASKINPORTEN_CERTIFICATE": as_setting(enterprise.certificate_file, authority),
            "MASKINPORTEN_PRIVATE_KEY": as_setting(enterprise.key_file),
            "MASKINPORTEN_KEY_ID": "",
            "FIKS_IO_API_URL": self.api_url,
            "FIKS_IO_AMQP_URL": self.amqp_url,
            "FIKS_IO_INTEGRATION_ID": self.integration_id,
            "FIKS_IO_INTEGRATION_PASSWORD": self.integration_password,
            "FIKS_IO_ACCOUNT_ID": self.account_id,
            "FIKS_IO_PRIVATE_KEY": as_setting(self.account_keys.key_file),
            "FIKS_IO_CA": as_setting(authority),
        }
