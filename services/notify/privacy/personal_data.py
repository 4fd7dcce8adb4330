"""What notify stores of one person: taken out by them, and forgotten when they are erased."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import datetime

from sqlalchemy import delete, func, literal, null, select, update
from sqlalchemy.orm import Session

from services.chassis.db import inbox
from services.chassis.db.own_data import ACTIVITY, Rows, Section
from services.chassis.db.trail import ids_of
from services.chassis.housekeeping import Records
from services.chassis.messages import Actor
from services.notify.delivery.model.deliveries import Delivery
from services.notify.delivery.store import preferences
from services.notify.directory import store as contacts
from services.notify.directory.model import Contact
from services.notify.news.model import NewsReader
from services.notify.problem_reports import store as issues
from services.notify.problem_reports.model import Issue
from services.notify.seminars.model import Seminar, SeminarRemark, SeminarSignUp

UNDER_WAY = ("waiting", "sending")


def _contact(actor: Actor) -> Rows:
    """How the actor is reached, as identity last told."""
    return select(
        Contact.person_id.label("key"),
        null().label("at"),
        literal("").label("about"),
        Contact.name,
        Contact.email,
        Contact.mobile,
        Contact.language,
    ).where(Contact.person_id == actor.user_id)


def _deliveries(actor: Actor) -> Rows:
    """What was sent to the actor, or is to be; a code or link is never among the values."""
    return select(
        Delivery.id.label("key"),
        Delivery.created_at.label("at"),
        literal("").label("about"),
        Delivery.channel,
        Delivery.message,
        Delivery.recipient,
        Delivery.language,
        Delivery.values,
        Delivery.state,
        Delivery.sent_at,
    ).where(Delivery.person_id == actor.user_id, Delivery.utility.in_((actor.utility, "")))


def _news(actor: Actor) -> Rows:
    """Whether news is mailed to the actor's address."""
    theirs = func.lower(Contact.email) == NewsReader.email
    return (
        select(
            NewsReader.email.label("key"),
            NewsReader.asked_at.label("at"),
            literal("").label("about"),
            NewsReader.email,
            NewsReader.confirmed_at,
            NewsReader.ended_at,
        )
        .join(Contact, theirs)
        .where(Contact.person_id == actor.user_id, NewsReader.utility == actor.utility)
    )


def _sign_ups(actor: Actor) -> Rows:
    """What the actor said of who comes to seminars."""
    return (
        select(
            SeminarSignUp.sign_up_id.label("key"),
            null().label("at"),
            Seminar.slug.label("about"),
            SeminarSignUp.slot,
            SeminarSignUp.headcount,
            SeminarSignUp.names,
            SeminarSignUp.needs,
            SeminarSignUp.questions,
        )
        .join(Seminar, Seminar.seminar_id == SeminarSignUp.seminar_id)
        .where(SeminarSignUp.contact_id == actor.user_id, Seminar.utility == actor.utility)
    )


def _remarks(actor: Actor) -> Rows:
    """What the actor thought of seminars, and asked about them."""
    return (
        select(
            SeminarRemark.remark_id.label("key"),
            null().label("at"),
            Seminar.slug.label("about"),
            SeminarRemark.useful,
            SeminarRemark.text,
            SeminarRemark.answer,
        )
        .join(Seminar, Seminar.seminar_id == SeminarRemark.seminar_id)
        .where(SeminarRemark.person_id == actor.user_id, Seminar.utility == actor.utility)
    )


def _issues(actor: Actor) -> Rows:
    """What the actor reported of the portal itself."""
    return select(
        Issue.reference.label("key"),
        Issue.reported_at.label("at"),
        Issue.reference.label("about"),
        Issue.text,
        Issue.seen,
        Issue.answer,
    ).where(Issue.person_id == actor.user_id, Issue.utility == actor.utility)


def _chain_names(session: Session, utility: str, chains: Sequence[str]) -> Mapping[str, str]:
    """An incident by its reference, a post or seminar by its address: that is what people say."""
    del session, utility
    pages = ids_of(chains, "public_files")
    addresses = {chain: page.partition(":")[2] for chain, page in pages.items()}
    return {**ids_of(chains, "incident", "issue", "news", "seminar", "manual"), **addresses}


RECORDS = Records(
    (
        Section("contact", _contact),
        Section("delivery", _deliveries),
        Section("news", _news),
        Section("sign_up", _sign_ups),
        Section("remark", _remarks),
        Section("issue", _issues),
        ACTIVITY,
    ),
    _chain_names,
)


def forget(session: Session, person_id: str, revision: int, at: datetime) -> None:
    """Erase addresses, names and words; that something was sent stays.

    Older events of the person count no more, and what was still to be sent is not.
    """
    email = session.scalar(select(Contact.email).where(Contact.person_id == person_id))
    erased = {"name": "", "email": "", "mobile": None, "language": "nb", "active": False}
    known_as = {"person_id": person_id, "revision": revision}
    contacts.upsert(session, Contact, {**known_as, **erased, "posts": ()})
    own = Delivery.person_id == person_id
    session.execute(
        update(Delivery)
        .where(own, Delivery.state.in_(UNDER_WAY))
        .values(state="expired", execute_after=None, sealed=None, updated_at=at)
    )
    session.execute(update(Delivery).where(own).values(recipient="", values={}))
    if email:
        _forget_address(session, email, at)
    issues.forget_reporter(session, person_id, email or "")
    preferences.forget(session, person_id)
    inbox.forget(session, person_id, email or "")


def _forget_address(session: Session, email: str, at: datetime) -> None:
    """What went there under another id, or none: invitations, links to register.

    What waits for a firm with the same address is the firm's, and is sent.
    """
    session.execute(delete(NewsReader).where(NewsReader.email == email.lower()))
    there = func.lower(Delivery.recipient) == email.lower()
    under_way = Delivery.state.in_(UNDER_WAY)
    session.execute(
        update(Delivery)
        .where(there, under_way, Delivery.person_id.is_not(None))
        .values(state="expired", execute_after=None, sealed=None, updated_at=at)
    )
    session.execute(update(Delivery).where(there, ~under_way).values(recipient="", values={}))
