"""Handle changes to a person: store them, and release what they may no longer hold."""

from __future__ import annotations

from services.chassis.db.work import Work
from services.identity.contract.events.people import PersonChanged
from services.identity.contract.events.privacy import PersonErased
from services.notify.directory import store as contacts
from services.notify.directory.model import Contact
from services.notify.on_call import fallback_phones
from services.notify.privacy import personal_data
from services.notify.privacy.release import release


def on_person_changed(event: PersonChanged, work: Work) -> None:
    """Store a person's contact details and rights."""
    needed = {column.name for column in Contact.__table__.columns}
    listed = fallback_phones.listings_of(work.session, event.person_id)
    if contacts.upsert(work.session, Contact, event.model_dump(include=needed)):
        fallback_phones.release(work, event.person_id, listed)
        release(work, event.person_id, event.successor_id)


def on_person_erased(event: PersonErased, work: Work) -> None:
    """Pass on what the person held and had not been sent, and then erase their data."""
    session, person_id = work.session, event.person_id
    ended = {"person_id": person_id, "revision": event.revision, "active": False}
    blank = {"name": "", "email": "", "language": "nb", "posts": []}
    listed = fallback_phones.listings_of(session, person_id)
    contacts.upsert(session, Contact, ended, at_first=blank)
    fallback_phones.release(work, person_id, listed)
    release(work, person_id)
    personal_data.erase(session, person_id, work.now)
