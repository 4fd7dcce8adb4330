"""Handle changes to a person: store them, and release what they may no longer hold."""

from __future__ import annotations

from services.chassis.db.work import Work
from services.identity.contract.events.people import PersonChanged
from services.identity.contract.events.privacy import PersonErased
from services.notify.directory import store as contacts
from services.notify.directory.model import Contact
from services.notify.privacy import personal_data
from services.notify.privacy.release import release


def on_person_changed(event: PersonChanged, work: Work) -> None:
    """Store a person's contact details and rights."""
    needed = {column.name for column in Contact.__table__.columns}
    if contacts.upsert(work.session, Contact, event.model_dump(include=needed)):
        release(work, event.person_id, event.successor_id)


def on_person_erased(event: PersonErased, work: Work) -> None:
    """Pass on what the person held and had not been sent, and then erase their data."""
    session, person_id = work.session, event.person_id
    ended = {"person_id": person_id, "revision": event.revision, "active": False}
    blank = {"name": "", "email": "", "language": "nb", "posts": []}
    contacts.upsert(session, Contact, ended, at_first=blank)
    release(work, person_id)
    personal_data.erase(session, person_id, work.now)
