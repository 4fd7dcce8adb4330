"""Bulk creation of accepted files for object store tests. Inspecting each would take minutes."""

from __future__ import annotations

from pathlib import Path

from sqlalchemy import insert, inspect, select

from services.chassis.db.transaction import begin
from services.chassis.objects import ObjectStore, content_key
from services.documents.files.sweeps import clear_staging
from services.documents.inspector.inspect_files import inspect_next_file
from services.documents.model import Document
from services.documents.store.files import store_content
from tests.storage.documents.stories import SYSTEM, consume, created, send_in, submitted, uploaded
from tests.support import seeded
from tests.support.inputs import oversized


def keep(store: ObjectStore, *contents: bytes) -> list[str]:
    """Add one accepted document per content to a submitted case, and return the hashes."""
    consume(created(), submitted())
    first = uploaded(store, oversized(2048))
    inspect_next_file()
    send_in(first)
    with begin(SYSTEM) as work:
        clear_staging(work)
        row = work.session.scalars(select(Document)).one()
        same = {each.key: getattr(row, each.key) for each in inspect(Document).column_attrs}
        hashes = [store_content(content) for content in contents]
        for content, sha256 in zip(contents, hashes, strict=True):
            own = {"id": seeded.identifier(), "upload_id": None, "journal_number": None}
            values = {**same, **own, "sha256": sha256, "size": len(content), "title": sha256[:8]}
            work.session.execute(insert(Document).values(values))
    return hashes


def path_of(folder: Path, sha256: str) -> Path:
    """Return the path of the stored object with this hash."""
    return folder / f"{content_key(sha256)}.object"
