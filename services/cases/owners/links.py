"""Issuing of the links with which an owner reads and answers, without an account."""

from __future__ import annotations

import secrets
from datetime import date
from typing import Any

from services.cases.case.guarded import GuardedCase
from services.cases.case.locked import LockedCase
from services.cases.contract.events.owners import OwnerLinkIssued
from services.cases.contract.types.owners import OwnerNews
from services.cases.domain.deadlines import local_day
from services.cases.owners import rules
from services.cases.owners.consent import Consent
from services.cases.owners.model import OwnerLink
from services.cases.owners.store import OWNER
from services.cases.repair_orders.store import TERMS
from services.cases.store import identity
from services.chassis.keyed_hash import keyed_hash
from services.chassis.messages import Actor
from services.chassis.seal import seal
from services.chassis.settings import settings

CONTACT_FIELDS = ("owner_email", "owner_mobile")


def hash_of(secret: str) -> str:
    return keyed_hash("owner-link", secret)


def contact_in(form: dict[str, Any]) -> str:
    """Return where a form, by role, says that the owner is reached."""
    return next((str(form[name]) for name in CONTACT_FIELDS if form.get(name)), "")


def can_reach(contact: str) -> bool:
    """Return whether the contact is an e-mail address, or a number on a site with SMS."""
    return "@" in contact or (bool(contact) and settings().telephony != "none")


def send(case: LockedCase, news: OwnerNews, *, by: Actor | None = None, former: str = "") -> None:
    """Send a link to the present recipient, or to a former objector, if reachable.

    By default the portal sends it.
    """
    row, work, consent = case.row, case.work, Consent(case, former)
    owner, to, by = consent.owner, consent.recipient, by or Actor.system("cases", row.utility)
    if not can_reach(to) or not identity.uses(work.session, row.utility, "owner_links"):
        return
    secret, expires_at = secrets.token_hex(16), work.now + rules.LINK_LIFETIME
    if not former:
        OWNER.set(row, owner.model_copy(update={"sent_at": work.now}))
    work.session.add(
        OwnerLink(
            secret_hash=hash_of(secret),
            utility=row.utility,
            case_id=row.id,
            generation="" if former else owner.generation,
            recipient=to,
            expires_at=expires_at,
            firm_id=by.firm_id or None,
        )
    )
    unread = row.firm_news_at, row.utility_news_at
    case.note("send_owner_link", {"via": rules.masked(to)}, actor=by)
    row.firm_news_at, row.utility_news_at = unread  # a link does not change the application
    may_confirm = owner.must_confirm and consent.may_answer
    is_confirmed = consent.own_answer is not None and consent.own_answer.kind == "confirmed"
    case.emit(
        OwnerLinkIssued,
        actor=by,
        recipient=to,
        sealed=seal(secret),
        expires_at=expires_at,
        asks=may_confirm and not is_confirmed and news == "handling",
        news=news,
        due_on=due_on(case),
    )


def due_on(case: GuardedCase) -> date | None:
    """Return the last day for the owner's answer, comments or repair."""
    if terms := TERMS.get(case.row):
        return None if case.row.work_status == "closed" else terms.due_on
    consent = Consent(case)
    sent_at = consent.owner.sent_at
    return local_day(sent_at + rules.TIME_TO_ANSWER) if sent_at and consent.is_open else None
