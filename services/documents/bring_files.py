"""Import legacy cases' files: `python -m services.documents.bring_files FOLDER`.

FOLDER has one subfolder per case, named after the case number with `-` or `_` for a slash:
`2019-1234`. Files under a subfolder named `internt`, at any depth, are hidden from firms. The
command can be interrupted and rerun: files already imported are skipped. Files are inspected and
scanned for viruses like any upload, and are throttled so that users' uploads wait behind only a
few.
"""

from __future__ import annotations

import argparse
import hashlib
import sys
import time
from collections import Counter
from collections.abc import Iterator, Sequence
from datetime import datetime
from pathlib import Path
from typing import Literal

from services.chassis.clock import OSLO
from services.chassis.db.transaction import begin
from services.chassis.messages import Actor, Refusal
from services.documents.catalogue import kinds
from services.documents.contract.parts import PART_SIZE, part_count, part_key, size_of_part
from services.documents.contract.types import Entry
from services.documents.files.intake import ensure_allowed, quarantine
from services.documents.files.rules import filenames
from services.documents.files.store import uploads
from services.documents.model import Upload
from services.documents.store import cases, documents
from services.documents.store.files import objects

INTERNAL = "internt"
MAX_QUARANTINED = 20
"""The import pauses while this many files, from any source, are in quarantine."""
PAUSE_SECONDS = 0.5
MIN_TITLE_LENGTH = 3
Outcome = Literal["taken", "known", "refused"]


def import_files(folder: Path, utility: str) -> Iterator[str]:
    """Import the folder's files, yielding a line per skipped case or file and then the totals."""
    by = Actor.system("legacy-files", utility)
    with begin(by) as work:
        numbers = cases.list_numbers(work.session, utility)
    known = {_as_folder(number): case_id for number, case_id in numbers.items()}
    counts: Counter[Outcome] = Counter()
    for case_folder in sorted(each for each in folder.iterdir() if each.is_dir()):
        case_id = known.get(_as_folder(case_folder.name))
        if case_id is None:
            yield f"{case_folder.name}: no such case"
            continue
        for file in sorted(each for each in case_folder.rglob("*") if each.is_file()):
            try:
                counts[_import_file(file, file.relative_to(case_folder), case_id, by)] += 1
            except Refusal as refusal:
                counts["refused"] += 1
                yield f"{file.relative_to(folder)}: {refusal.code}"
    imported, skipped, rejected = counts["taken"], counts["known"], counts["refused"]
    yield f"{imported} imported, {skipped} already imported, {rejected} rejected"


def _as_folder(number: str) -> str:
    """Normalise a case number to characters that every file system allows in a name."""
    return "".join(letter if letter.isalnum() else "-" for letter in number).casefold()


def _import_file(file: Path, within: Path, case_id: str, by: Actor) -> Outcome:
    """Store and quarantine one file. Raises FileTypeNotAllowed, FileEmpty, FileTooLarge."""
    upload_id = hashlib.sha256(f"{case_id}/{within.as_posix()}".encode()).hexdigest()[:32]
    with begin(by) as work:
        if work.session.get(Upload, upload_id) is not None:
            return "known"
    filename, size = filenames.clean(file.name), file.stat().st_size
    ensure_allowed(filename, size, kinds.ANY_KIND)
    _wait_for_capacity(by)
    with file.open("rb") as content:
        for number in range(1, part_count(size) + 1):
            length = size_of_part(number, size)
            objects().put(part_key(upload_id, number), [content.read(length)], length)
    title = filenames.stem(filename)
    is_internal = any(name.casefold() == INTERNAL for name in within.parent.parts)
    entry = Entry(
        journal_type="X" if is_internal else "I",
        title=title if len(title) >= MIN_TITLE_LENGTH else filename,
        dated_on=datetime.fromtimestamp(file.stat().st_mtime, OSLO).date(),
    )
    with begin(by) as work:
        upload = Upload(
            id=upload_id,
            utility=by.utility,
            case_id=case_id,
            journal_type=entry.journal_type,
            firm_id=None,
            uploader_id="",
            uploader_name="",
            filename=filename,
            kind=kinds.ANY_KIND,
            size=size,
            sha256=None,
            answers=None,
            entry=entry.model_dump(mode="json"),
            survey_case=None,
            taken=None,
            part_size=PART_SIZE,
            created_at=work.now,
            expires_at=work.now + uploads.LIFETIME,
        )
        work.session.add(upload)
        quarantine(work, upload, entry, None)
    return "taken"


def _wait_for_capacity(by: Actor) -> None:
    while True:
        with begin(by) as work:
            if documents.count_quarantined(work.session) < MAX_QUARANTINED:
                return
        time.sleep(PAUSE_SECONDS)


def main(argv: Sequence[str] | None = None) -> int:
    """Import one folder for one utility and return the exit status."""
    parser = argparse.ArgumentParser(prog="python -m services.documents.bring_files")
    parser.add_argument("folder", type=Path, help="a folder with one subfolder per case")
    parser.add_argument("--utility", required=True, help="the short name of the cases' utility")
    args = parser.parse_args(argv)
    if not args.folder.is_dir():
        sys.stderr.write(f"{args.folder} is not a folder.\n")
        return 1
    for line in import_files(args.folder, args.utility):
        sys.stdout.write(f"{line}\n")
    return 0


if __name__ == "__main__":
    sys.exit(main())
