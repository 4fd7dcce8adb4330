"""Streams a case's documents as a ZIP archive."""

from __future__ import annotations

import io
from collections.abc import Container, Iterable, Iterator, Sequence
from datetime import datetime
from itertools import chain, count
from pathlib import PurePath
from typing import NamedTuple
from zipfile import ZipFile, ZipInfo

from gateway.platform.texts import texts
from gateway.ui.document_names import file_name_of
from services.chassis import clock
from services.chassis.i18n import Language
from services.chassis.objects import ObjectStore
from services.documents.contract.types import CaseFiles, OmittedDocument


class _ZipBuffer(io.RawIOBase):
    """A buffer that holds the ZIP writer's output until it is streamed."""

    def __init__(self) -> None:
        self._written = bytearray()

    def writable(self) -> bool:
        return True

    def write(self, data: object) -> int:
        """Append all of `data` to the buffer and return its length."""
        chunk = bytes(data)  # type: ignore[call-overload]  # any buffer
        self._written += chunk
        return len(chunk)

    def take(self) -> bytes:
        """Return the buffered bytes and clear the buffer."""
        taken = bytes(self._written)
        self._written.clear()
        return taken


class ZipEntry(NamedTuple):
    """A file for `stream_zip`."""

    name: str
    at: datetime
    chunks: Iterable[bytes]


def archive(objects: ObjectStore, files: CaseFiles, language: Language) -> Iterator[bytes]:
    """Stream a case's ZIP.

    Raises NoSuchObject when a file is missing. The archive is then truncated, which unzip programs
    report.
    """
    return stream_zip(_entries(objects, files, language))


def stream_zip(entries: Iterable[ZipEntry]) -> Iterator[bytes]:
    """Stream a ZIP with unique names. Files are not compressed, because most already are."""
    outlet = _ZipBuffer()
    taken: set[str] = set()
    with ZipFile(outlet, "w") as packed:
        for wanted, at, chunks in entries:
            name = _unique(wanted, taken)
            taken.add(name.casefold())
            with packed.open(_entry(name, at), "w", force_zip64=True) as entry:
                for chunk in chunks:
                    entry.write(chunk)
                    yield outlet.take()
    yield outlet.take()


def _entries(objects: ObjectStore, files: CaseFiles, language: Language) -> Iterator[ZipEntry]:
    if files.omitted:
        name = f"000 {texts().text('bundle.omitted', language)}.txt"
        yield ZipEntry(name, clock.now(), [_omitted_list(files.omitted, language)])
    for position, file in enumerate(files.items, 1):
        document = file.document
        name = file_name_of(document, document.journal_number or position, language)
        yield ZipEntry(name, document.created_at, objects.get(file.key, 0, document.size))


def _entry(name: str, at: datetime) -> ZipInfo:
    """Create a ZIP entry dated in Oslo time, because ZIP timestamps have no time zone."""
    return ZipInfo(name, at.astimezone(clock.OSLO).timetuple()[:6])


def _unique(name: str, taken: Container[str]) -> str:
    """Add a counter to a file name until it is unique, ignoring case as Windows does.

    Names can clash because redacted editions share a journal number.
    """
    path = PurePath(name)
    numbered = (f"{path.stem} ({number}){path.suffix}" for number in count(2))
    return next(each for each in chain([name], numbered) if each.casefold() not in taken)


def _omitted_list(omitted: Sequence[OmittedDocument], language: Language) -> bytes:
    text = texts().bound(language)
    lines = [
        f"{each.journal_number or 0:03d} {each.dated_on} "
        f"{each.public_title or text('bundle.untitled')}: {each.legal_basis}"
        for each in omitted
    ]
    return "\r\n".join([text("bundle.omitted_lead"), "", *lines, ""]).encode("utf-8-sig")
