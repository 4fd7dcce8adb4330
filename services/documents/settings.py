"""Settings of documents beside those of every process."""

from __future__ import annotations

from functools import lru_cache
from pathlib import Path

from pydantic import Field
from pydantic_settings import BaseSettings, SettingsConfigDict


class DocumentsSettings(BaseSettings):
    """File storage and inspection."""

    model_config = SettingsConfigDict(frozen=True, extra="ignore", hide_input_in_errors=True)

    object_store: str
    """`folder:/path` or `s3://ACCESS:SECRET@host:port/bucket`. An S3 address takes the options
    `region`, `style` (`path` or `virtual`) and `secure=0`. `NEW then OLD` moves the files between
    two stores. In `site.env`, `own` is the bundled S3 server.
    """
    staging_dir: Path
    """Scratch folder for temporary copies of the files being inspected or rendered. It need not be
    shared or durable: upload parts are stored in `OBJECT_STORE`.
    """
    virus_scanner: str
    """`host:port` of the ClamAV daemon."""
    inspectors: int = Field(default=3, ge=2)
    """Files that one inspector process inspects concurrently; at least 2. One firm's files at one
    utility never take all slots.
    """
    nights_to_read_all: int = Field(default=30, ge=1)
    """Number of nights over which the integrity check reads and hashes every stored file."""
    archive: str = Field(default="folder:/data/archive", pattern="^(folder:/.+|fiks-io)$")
    """How journal entries reach the archive: `folder:/path` or `fiks-io`. All inspectors must share
    the folder. Nothing is sent until a utility sets a first day on its archive page.
    """


@lru_cache(maxsize=1)
def documents_settings() -> DocumentsSettings:
    """The settings of this process, read once."""
    return DocumentsSettings()
