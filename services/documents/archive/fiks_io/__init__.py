"""The Fiks IO transport to the archive. docs/fiks-io.md describes its setup and failures."""

from __future__ import annotations

from services.documents.archive.port import Archive


def from_settings() -> Archive:
    """Return the transport that the environment configures. It connects on first use.

    Raises pydantic's ValidationError, which names each missing or invalid setting.
    """
    from services.documents.archive.fiks_io.settings import FiksIoSettings
    from services.documents.archive.fiks_io.transport import FiksIo

    return FiksIo(FiksIoSettings())
