"""Export a person's data from notify, and erase it when the person is erased."""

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
from services.notify.directory.model import Contact
from services.notify.news.model import NewsReader
from services.notify.problem_reports import store as issues
from services.notify.problem_reports.model import Issue
from services.notify.seminars.model import Seminar, SeminarRemark, SeminarSignUp

UNDER_WAY = ("waiting", "sending")


def _contact(actor: Actor) -> Rows:
    """Select the actor's contact details."""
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
    """Select the actor's sent and queued deliveries. Their values never contain secrets."""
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
    """Select the news subscription of the actor's e-mail address."""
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
    """Select the seminar sign-ups that the actor submitted."""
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
    """Select the actor's seminar feedback and questions."""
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
    """Select the actor's problem reports."""
    return select(
        Issue.reference.label("key"),
        Issue.reported_at.label("at"),
        Issue.reference.label("about"),
        Issue.text,
        Issue.seen,
        Issue.answer,
    ).where(Issue.person_id == actor.user_id, Issue.utility == actor.utility)


def _chain_names(session: Session, utility: str, chains: Sequence[str]) -> Mapping[str, str]:
    """Map audit log subjects to display names: an incident's reference, or a page's slug."""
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


def erase(session: Session, person_id: str, at: datetime) -> None:
    """Erase a person's addresses, name and message contents, but retain the delivery records.

    Queued deliveries expire.
    """
    email = session.scalar(select(Contact.email).where(Contact.person_id == person_id))
    erased: dict[str, object] = {
        "name": "",
        "email": "",
        "mobile": None,
        "language": "nb",
        "posts": [],
        "firms": [],
    }
    session.execute(update(Contact).filter_by(person_id=person_id).values(erased))
    own = Delivery.person_id == person_id
    session.execute(
        update(Delivery)
        .where(own, Delivery.state.in_(UNDER_WAY))
        .values(state="expired", execute_after=None, sealed=None, updated_at=at)
    )
    session.execute(update(Delivery).where(own).values(recipient="", values={}))
    if email:
        _erase_address(session, email, at)
    issues.anonymise_reporter(session, person_id, email or "")
    preferences.erase(session, person_id)
    inbox.erase_payloads(session, person_id, email or "")


def _erase_address(session: Session, email: str, at: datetime) -> None:
    """Erase deliveries to the address under another or no person id, such as invitations.

    Queued deliveries to a firm with the same address are still sent.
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
