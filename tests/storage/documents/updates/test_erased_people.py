"""After a person is erased, their name remains only as a sender in the case journal."""

from __future__ import annotations

from sqlalchemy import select

from services.chassis.db.transaction import begin
from services.chassis.objects import ObjectStore
from services.documents.model import Document, Upload
from services.identity.contract.events.privacy import PersonErased
from tests.storage.documents.stories import KARI, SYSTEM, announce, consume, created, uploaded


def test_abandoned_uploads_lose_the_uploaders_name(store: ObjectStore) -> None:
    consume(created())
    uploaded(store, b"%PDF-1.7 plan")
    announce(b"%PDF-1.7 never sent")
    announce(b"%PDF-1.7 a colleague's", actor=KARI.model_copy(update={"user_id": "ola"}))
    consume(PersonErased(person_id=KARI.user_id, revision=2))
    with begin(SYSTEM) as work:
        uploads = work.session.scalars(select(Upload).order_by(Upload.created_at)).all()
        assert [bool(each.document_id) for each in uploads] == [True, False, False]
        assert [each.uploader_name for each in uploads] == [KARI.name, "", KARI.name]
        document = work.session.scalars(select(Document)).one()
        assert document.uploader_name == KARI.name
