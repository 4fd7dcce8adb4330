"""The documents worker, which also does the work of the inspector process."""

from __future__ import annotations

import sys

from deploy.local.demo.history.worker import Worker, serve
from services.chassis.messages import Envelope
from services.documents.contract.parts import part_key
from services.documents.inspector.inspect_files import inspect_next_file
from services.documents.inspector.write_letters import write_next_letter
from services.documents.store.files import objects


class DocumentsWorker(Worker):
    """Inspects files and renders letters immediately, so that their dates match the case's."""

    def store_part(self, upload_id: str, content: bytes) -> None:
        """Store the only part of an upload, as the gateway does."""
        objects().put(part_key(upload_id, 1), [content], len(content))

    def inspect(self) -> None:
        """Inspect and scan every quarantined file."""
        while inspect_next_file():
            pass

    def consume(self, envelope: Envelope) -> None:
        """Handle an event, then render any letter that it requested."""
        super().consume(envelope)
        while write_next_letter():
            pass


if __name__ == "__main__":
    serve(DocumentsWorker, sys.argv[1], int(sys.argv[2]))
