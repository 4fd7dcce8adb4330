"""Operations on the pictures and attachments of published pages."""

from __future__ import annotations

from services.chassis.db.work import Work
from services.chassis.messages import Nothing
from services.notify.contract.errors import PublicFileNotFound
from services.notify.contract.operations.public_files import (
    GetPublicFile,
    PutAttachment,
    PutPicture,
    RemovePublicFile,
)
from services.notify.contract.types.public_files import PublicFile as PublicFileView
from services.notify.contract.types.public_files import PublicFileKind
from services.notify.public_files import store
from services.notify.public_files.model import InspectedFile, PublicFile
from services.notify.public_files.pages import publish_files_changed, view
from services.notify.publishing.pages import lock_page


def get_public_file(request: GetPublicFile, work: Work) -> PublicFileView:
    return _view(work, _find(work, request.document_id))


def put_picture(request: PutPicture, work: Work) -> PublicFileView:
    """Add a picture to a page or update its captions. Readers see it once it passes inspection.

    Raises PublicFileNotFound if it is on another page, or the page's not-found error.
    """
    return _put(request, work, "picture", request.alt.written(), request.credit)


def put_attachment(request: PutAttachment, work: Work) -> PublicFileView:
    """Add an attachment to a page or update its name. Raises the same errors as `put_picture`."""
    return _put(request, work, "attachment", {}, "")


def remove_public_file(request: RemovePublicFile, work: Work) -> Nothing:
    file = _find(work, request.document_id)
    since = lock_page(work.session, file.utility, file.shown_on)
    work.session.delete(file)
    work.session.flush()
    publish_files_changed(work, file.shown_on, since, removed=[file.document_id])
    return Nothing()


def _put(
    request: PutPicture | PutAttachment,
    work: Work,
    kind: PublicFileKind,
    alt: dict[str, str],
    credit: str,
) -> PublicFileView:
    utility = work.actor.utility
    since = lock_page(work.session, utility, request.shown_on)
    file = store.find(work.session, utility, request.document_id)
    if file is None:
        file = PublicFile(
            utility=utility,
            document_id=request.document_id,
            shown_on=request.shown_on,
            kind=kind,
            added_at=work.now,
        )
        work.session.add(file)
    elif (file.shown_on, file.kind) != (request.shown_on, kind):
        raise PublicFileNotFound
    file.caption, file.alt, file.credit = request.caption.written(), alt, credit
    work.session.flush()
    publish_files_changed(work, request.shown_on, since)
    return _view(work, file)


def _find(work: Work, document_id: str) -> PublicFile:
    file = store.find(work.session, work.actor.utility, document_id)
    if file is None:
        raise PublicFileNotFound
    return file


def _view(work: Work, file: PublicFile) -> PublicFileView:
    return view(file, work.session.get(InspectedFile, file.document_id))
