"""The file formats allowed for each document kind, and their size limits, from `kinds.yaml`."""

from __future__ import annotations

from functools import lru_cache
from pathlib import Path

import yaml
from pydantic import BaseModel, ConfigDict, Field, model_validator

from services.documents.contract.types import PublicFileKind

ANY_KIND = "ANNET"
PICTURE = "HENDELSESFOTO"
"""The document kind of incident photos. It allows only images, as they are shown in a gallery."""
PUBLIC: dict[PublicFileKind, str] = {
    "picture": "PUBLISERT_BILDE",
    "attachment": "PUBLISERT_VEDLEGG",
}
"""The document kind of each type of public file."""
MEBIBYTE = 1024 * 1024


class Format(BaseModel):
    """A file format: its extensions, media type and size limit in MiB."""

    model_config = ConfigDict(frozen=True, extra="forbid")

    extensions: list[str] = Field(min_length=1)
    media_type: str
    limit: int = Field(ge=1, le=2047)
    has_pages: bool = False
    """Whether pages can be previewed as images. Other formats can only be downloaded."""
    converted: bool = False
    """Whether the file is converted to PDF for its preview."""


class Kinds(BaseModel):
    """The contents of `kinds.yaml`. Raises ValueError for an unknown or unused group or format."""

    model_config = ConfigDict(frozen=True, extra="forbid")

    formats: dict[str, Format]
    groups: dict[str, list[str]]
    kinds: dict[str, list[str]]
    titles: dict[str, str] = {}

    @model_validator(mode="after")
    def _is_consistent(self) -> Kinds:
        used = {name for formats in self.groups.values() for name in formats}
        groups = {name for named in self.kinds.values() for name in named}
        extensions = [e for each in self.formats.values() for e in each.extensions]
        if used != self.formats.keys() or groups != self.groups.keys():
            raise ValueError("a format or group is undefined or unused")
        if ANY_KIND not in self.kinds or len(extensions) != len(set(extensions)):
            raise ValueError(f"{ANY_KIND} is missing, or two formats share an extension")
        return self


@lru_cache(maxsize=1)
def table() -> Kinds:
    """Load and cache `kinds.yaml`."""
    source = Path(__file__).with_name("kinds.yaml").read_text(encoding="utf-8")
    return Kinds.model_validate(yaml.safe_load(source))


def title_of(kind: str) -> str | None:
    """Return the journal title of an upload of this kind, if the kind has a name."""
    return table().titles.get(kind)


def extension_of(filename: str) -> str:
    """Return the last extension in lower case, or an empty string."""
    return Path(filename).suffix.removeprefix(".").lower()


def format_of(filename: str) -> str | None:
    """Return the name of the format that has the file's extension, or None."""
    extension = extension_of(filename)
    for name, format in table().formats.items():
        if extension in format.extensions:
            return name
    return None


def allowed_formats(kind: str) -> list[str]:
    """Return the formats allowed for a document kind. An unknown kind is treated as ANNET."""
    groups = table().kinds.get(kind, table().kinds[ANY_KIND])
    return list(dict.fromkeys(name for group in groups for name in table().groups[group]))


def allowed_format(filename: str, kind: str) -> str | None:
    """Return the file's format, judged by extension, or None if the document kind disallows it."""
    format = format_of(filename)
    return format if format in allowed_formats(kind) else None


def allowed_extensions(kind: str) -> list[str]:
    return [e for name in allowed_formats(kind) for e in table().formats[name].extensions]


def max_size(format: str) -> int:
    """Return a format's size limit in bytes."""
    return table().formats[format].limit * MEBIBYTE


def has_pages(format: str) -> bool:
    """Return whether files of this format can be previewed as page images."""
    return table().formats[format].has_pages


def is_converted(format: str) -> bool:
    """Return whether files of this format are converted to PDF for their preview."""
    return table().formats[format].converted


def converted() -> list[str]:
    """Return the formats that are converted to PDF for their preview."""
    return [name for name in table().formats if is_converted(name)]


def media_type(format: str) -> str:
    """Return the media type with which files of this format are served."""
    return table().formats[format].media_type
