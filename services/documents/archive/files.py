"""Access to an entry's file, for a message or an export."""

from __future__ import annotations

import hashlib
from pathlib import Path

from services.chassis.db.transaction import begin
from services.chassis.messages import Actor
from services.chassis.objects import NoSuchObject, content_key
from services.documents.letters.issuing import typeset_receipt
from services.documents.model import Document
from services.documents.store.files import objects


class FileMissingError(Exception):
    """The entry's file is not in the object store, or does not match its checksum."""


def rendered(document: Document, by: Actor) -> Document:
    """Return the document, after rendering its PDF if that was put off until first use."""
    if document.sha256 is not None:
        return document
    with begin(by) as work:
        row = work.session.merge(document, load=False)  # `typeset_receipt` reads it under a lock
        typeset_receipt(work, row)
        return row


def copy_file(document: Document, target: Path) -> None:
    """Stream the document's file to `target` and verify it. Raises FileMissingError."""
    digest = hashlib.sha256()
    try:
        with target.open("wb") as file:
            for chunk in objects().get(content_key(document.sha256 or "")):
                digest.update(chunk)
                file.write(chunk)
    except NoSuchObject:
        pass
    else:
        if digest.hexdigest() == document.sha256:
            return
    target.unlink()
    raise FileMissingError
