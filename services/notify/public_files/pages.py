"""List a page's files, and keep their visibility in step with the page's."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import datetime

from sqlalchemy.orm import Session

from services.chassis.db.work import Work
from services.notify.contract.events.public_files import PublicFilesChanged
from services.notify.contract.types.public_files import FileState
from services.notify.contract.types.public_files import PublicFile as PublicFileView
from services.notify.public_files import store
from services.notify.public_files.model import InspectedFile, PublicFile


def files_of(
    session: Session, utility: str, shown_on: str, *, to_editor: bool = False
) -> list[PublicFileView]:
    """Return a page's files in the order added. Only editors see files that are not accepted."""
    files = [view(*found) for found in store.of_page(session, utility, shown_on)]
    return [file for file in files if to_editor or file.state == "accepted"]


def publish_files_changed(
    work: Work, shown_on: str, public_since: datetime | None, *, removed: Sequence[str] = ()
) -> None:
    """Publish a locked page's files and visibility. `public_since` is None for editors only.

    Call whenever either changes, because the documents service grants access from this event.
    """
    files = store.of_page(work.session, work.actor.utility, shown_on)
    if files or removed:
        changed = PublicFilesChanged(
            shown_on=shown_on,
            document_ids=[file.document_id for file, _ in files],
            removed=list(removed),
            public_since=public_since,
        )
        work.emit(changed)


def remove_all(work: Work, shown_on: str) -> None:
    files = store.of_page(work.session, work.actor.utility, shown_on)
    for file, _ in files:
        work.session.delete(file)
    publish_files_changed(work, shown_on, None, removed=[file.document_id for file, _ in files])


def view(file: PublicFile, inspected: InspectedFile | None) -> PublicFileView:
    """Return the view of a file, with its inspection result."""
    return PublicFileView(
        document_id=file.document_id,
        shown_on=file.shown_on,
        kind=file.kind,
        caption=file.caption,
        alt=file.alt,
        credit=file.credit,
        state=_state(inspected),
        reason=(inspected.reason or "") if inspected else "",
        filename=inspected.filename if inspected else "",
        size=inspected.size if inspected else 0,
    )


def _state(inspected: InspectedFile | None) -> FileState:
    if inspected is None:
        return "waiting"
    return "rejected" if inspected.reason else "accepted"
