"""Export of a utility's cases as Fiks Arkiv messages. Only one case at a time is held in memory."""

from __future__ import annotations

import hashlib
import json
import os
from collections.abc import Callable, Iterator
from dataclasses import asdict, dataclass
from pathlib import Path
from typing import Any, TextIO

from services.chassis import clock
from services.chassis.db.transaction import begin
from services.chassis.messages import Actor
from services.documents.archive import messages
from services.documents.archive.files import FileMissingError, copy_file, rendered
from services.documents.archive.store import cases
from services.documents.model import CaseAccess, Utility

MANIFEST = "manifest.json"
CHECKSUMS = "SHA256SUMS"
MARKER = ".utility"
"""Names the exported utility, so that a rerun never mixes two."""
PAGE_SIZE = 500


class ExportError(Exception):
    """The export cannot start. The message is for the operator."""


@dataclass
class Totals:
    """The numbers of cases and entries exported, and of entries whose file is missing."""

    cases: int = 0
    entries: int = 0
    missing: int = 0


def export_utility(root: Path, utility: str, report: Callable[[str], None]) -> Totals:
    """Write the export to `root`, passing a line per missing file to `report`.

    Raises ExportError for an unknown utility or a folder with other content.
    """
    by = Actor.system("archive-export", utility)
    with begin(by) as work:
        if (known := work.session.get(Utility, utility)) is None:
            raise ExportError(f"There is no utility named {utility}.")
    _prepare(root, utility)
    head = {"utility": utility, "name": known.name, "started_at": clock.now().isoformat()}
    partial = root / f"{CHECKSUMS}.partial"
    with partial.open("w", encoding="utf-8") as checksums:
        writer = _Writer(root, by, checksums, report)
        with (root / MANIFEST).open("w", encoding="utf-8") as manifest:
            manifest.write(f'{{"export": {_json(head)},\n"cases": [')
            for index, case in enumerate(writer.write_cases()):
                manifest.write(f"{',' if index else ''}\n{_json(case)}")
            manifest.write(f'\n],\n"totals": {_json(asdict(writer.totals))}}}\n')
        writer.add_checksum(root / MANIFEST)
    os.sync()  # the checksums appear only when everything that they list is on disk
    partial.rename(root / CHECKSUMS)
    with begin(by) as work:
        facts = {"count": writer.totals.entries}
        work.record("archive_exported", chain=f"archive:{utility}", facts=facts)
    return writer.totals


def _prepare(root: Path, utility: str) -> None:
    root.mkdir(mode=0o700, parents=True, exist_ok=True)
    marker = root / MARKER
    if not any(root.iterdir()):
        marker.write_text(utility, encoding="utf-8")
    elif not marker.is_file() or marker.read_text(encoding="utf-8") != utility:
        raise ExportError(f"{root} is neither empty nor an earlier export of {utility}.")
    (root / CHECKSUMS).unlink(missing_ok=True)


class _Writer:
    def __init__(
        self, root: Path, by: Actor, checksums: TextIO, report: Callable[[str], None]
    ) -> None:
        self.totals = Totals()
        self._root = root
        self._by = by
        self._checksums = checksums
        self._report = report

    def write_cases(self) -> Iterator[dict[str, Any]]:
        """Write each case's files, and yield its part of the manifest."""
        after = ""
        while True:
            with begin(self._by) as work:
                ids = cases.list_received(work.session, self._by.utility, after, PAGE_SIZE)
            if not ids:
                return
            yield from filter(None, map(self._write_case, ids))
            after = ids[-1]

    def add_checksum(self, path: Path, sha256: str | None = None) -> str:
        """List the file in the checksums, and return its path within the export."""
        name = path.relative_to(self._root).as_posix()
        self._checksums.write(f"{sha256 or _sha256(path)}  {name}\n")
        return name

    def _write_case(self, case_id: str) -> dict[str, Any] | None:
        with begin(self._by) as work:
            if (case := work.session.get(CaseAccess, case_id)) is None:
                return None  # disposed of since the page was read
            folder = cases.load_folders(work.session, [case.case_id])[case.case_id]
            entries = cases.list_entries(work.session, case_id)
        # Different numbers can have the same portable form, such as 2019/12 and 2019-12.
        name = messages.portable_name(f"{(case.number or '')[:40]} {case_id[-12:]}")
        home = self._root / "cases" / name
        home.mkdir(parents=True, exist_ok=True)
        self.totals.cases += 1
        return {
            "case_id": case_id,
            "number": case.number,
            "title": case.journal_title,
            "status": case.status,
            "archive_number": folder.known.number if folder.known else None,
            "message": self._write_message(home, folder, None),
            "entries": [self._write_entry(home, folder, entry) for entry in entries],
        }

    def _write_entry(
        self, home: Path, folder: messages.Folder, entry: messages.Entry
    ) -> dict[str, Any]:
        document = rendered(entry.document, self._by)
        file = home / f"{document.journal_number:04}" / messages.attachment_name(document)
        file.parent.mkdir(exist_ok=True)
        listed = {
            "document_id": document.id,
            "number": document.journal_number,
            "journal_year": document.journal_year,
            "journal_sequence": document.journal_sequence,
            "title": document.title,
            "shielded": entry.shielding is not None,
            "size": document.size,
            "sha256": document.sha256,
        }
        try:
            if not file.is_file() or _sha256(file) != document.sha256:
                copy_file(document, file)
        except FileMissingError:
            self.totals.missing += 1
            self._report(f"{folder.case.number}-{document.journal_number}: file missing or damaged")
            return {**listed, "message": None, "file": None}
        self.totals.entries += 1
        message = self._write_message(
            file.parent, folder, messages.Entry(document, entry.shielding)
        )
        return {**listed, "message": message, "file": self.add_checksum(file, document.sha256)}

    def _write_message(
        self, place: Path, folder: messages.Folder, entry: messages.Entry | None
    ) -> str:
        path = place / messages.PAYLOAD
        path.write_bytes(messages.export_message(folder, entry))
        return self.add_checksum(path)


def _sha256(path: Path) -> str:
    with path.open("rb") as file:
        return hashlib.file_digest(file, "sha256").hexdigest()


def _json(value: dict[str, Any]) -> str:
    return json.dumps(value, ensure_ascii=False)
