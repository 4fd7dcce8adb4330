"""Queries for firms and their per-utility records."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta

from sqlalchemy import Select, false, func, or_, select, tuple_
from sqlalchemy.dialects.postgresql import insert
from sqlalchemy.orm import Session

from services.chassis.ids import new_id
from services.chassis.norway import searched_phone
from services.identity.contract.errors import FirmNotFound
from services.identity.contract.types.enums import FirmStatus
from services.identity.model.firms import (
    AddressChange,
    Firm,
    FirmAtUtility,
    RegistryEntry,
)
from services.identity.store.users import contains_text
from services.identity.store.utilities import is_no_practice

Row = tuple[Firm, FirmAtUtility]
DAILY = timedelta(days=1)
MONTHLY = timedelta(days=25)
YEARLY = timedelta(days=365)
REMINDER_INTERVAL = timedelta(days=30)
REMINDER_LIFETIME = timedelta(days=60)
REMINDER_BATCH_SIZE = 50


def lock_by_orgnr(session: Session, orgnr: str) -> Firm:
    """Lock and return the firm with this organisation number, creating it if necessary."""
    session.execute(
        insert(Firm)
        .values(firm_id=new_id(), orgnr=orgnr, revision=0, address="")
        .on_conflict_do_nothing(index_elements=["orgnr"])
    )
    return session.scalars(
        select(Firm)
        .where(Firm.orgnr == orgnr)
        .with_for_update()
        .execution_options(populate_existing=True)
    ).one()


def find(session: Session, firm_id: str, utility: str) -> FirmAtUtility | None:
    """Return the firm's record at the utility, or None."""
    return session.get(FirmAtUtility, (firm_id, utility))


def find_by_orgnr(session: Session, orgnr: str) -> Firm | None:
    """Return the firm with this organisation number at any utility, or None."""
    return session.scalar(select(Firm).where(Firm.orgnr == orgnr))


def id_of(session: Session, orgnr: str, utility: str) -> str | None:
    """Return the id of the utility's firm with this organisation number, or None."""
    return session.scalar(
        select(FirmAtUtility.firm_id)
        .join(Firm, Firm.firm_id == FirmAtUtility.firm_id)
        .where(Firm.orgnr == orgnr, FirmAtUtility.utility == utility)
    )


def status_of(session: Session, orgnr: str, utility: str) -> FirmStatus | None:
    """Return the status at the utility of the firm with this organisation number, or None."""
    return session.scalar(
        select(FirmAtUtility.status)
        .join(Firm, Firm.firm_id == FirmAtUtility.firm_id)
        .where(Firm.orgnr == orgnr, FirmAtUtility.utility == utility)
    )


def get(session: Session, firm_id: str, utility: str, *, lock: bool = False) -> Row:
    """Return a firm and its record at the utility, optionally locked. Raises FirmNotFound."""
    query = (
        select(Firm, FirmAtUtility)
        .join(FirmAtUtility, FirmAtUtility.firm_id == Firm.firm_id)
        .where(Firm.firm_id == firm_id, FirmAtUtility.utility == utility)
    )
    if lock:
        query = query.with_for_update().execution_options(populate_existing=True)
    row = session.execute(query).one_or_none()
    if row is None:
        raise FirmNotFound
    return row[0], row[1]


def at_every_utility(session: Session, firm_id: str, *, lock: bool = False) -> list[FirmAtUtility]:
    """Return the firm's records at all utilities, optionally locked."""
    query = (
        select(FirmAtUtility)
        .where(FirmAtUtility.firm_id == firm_id)
        .order_by(FirmAtUtility.utility)
    )
    if lock:
        query = query.with_for_update().execution_options(populate_existing=True)
    return list(session.scalars(query))


@dataclass(frozen=True)
class Filters:
    """Filters for the registrar's list of firms."""

    status: str | None = None
    q: str = ""
    warned: bool = False


def page(
    session: Session,
    utility: str,
    wanted: Filters,
    *,
    after: tuple[datetime, str] | None,
    limit: int,
) -> list[Row]:
    """Return a page of the utility's firms, oldest application first, starting after `after`."""
    query = select_listed(utility, wanted).order_by(FirmAtUtility.asked_at, FirmAtUtility.firm_id)
    if after:
        query = query.where(tuple_(FirmAtUtility.asked_at, FirmAtUtility.firm_id) > tuple_(*after))
    return [(firm, at) for firm, at in session.execute(query.limit(limit)).all()]


def select_listed(utility: str, wanted: Filters) -> Select[Firm, FirmAtUtility]:
    query = (
        select(Firm, FirmAtUtility)
        .join(FirmAtUtility, FirmAtUtility.firm_id == Firm.firm_id)
        .where(FirmAtUtility.utility == utility)
    )
    if wanted.status:
        listed = FirmAtUtility.status == wanted.status
        if wanted.status == "waiting":
            asks = or_(
                FirmAtUtility.wanted_name.is_not(None),
                FirmAtUtility.wanted_professions.is_not(None),
            )
            listed |= asks & FirmAtUtility.status.in_(("approved", "suspended"))
        query = query.where(listed)
    if wanted.q:
        digits = "".join(wanted.q.split())
        by_number = Firm.orgnr.startswith(digits, autoescape=True)
        phone = searched_phone(wanted.q)
        by_phone = FirmAtUtility.phone == phone if phone else false()
        query = query.where(or_(contains_text(wanted.q, FirmAtUtility.name), by_number, by_phone))
    if wanted.warned:
        query = query.join(RegistryEntry, RegistryEntry.orgnr == Firm.orgnr).where(
            func.jsonb_array_length(RegistryEntry.answer["warnings"]) > 0
        )
    return query


def next_unchecked(session: Session, at: datetime, *, skip: list[str]) -> str | None:
    """Return the next number to look up in Enhetsregisteret: unchecked first, then oldest.

    Pending firms are rechecked daily, and approved or suspended firms before their cached lookup is
    deleted. Firms in practice sandboxes are skipped.
    """
    waits = FirmAtUtility.status == "waiting"
    lives = FirmAtUtility.status.in_(("waiting", "approved", "suspended"))
    return session.scalar(
        select(Firm.orgnr)
        .join(FirmAtUtility, FirmAtUtility.firm_id == Firm.firm_id)
        .where(
            lives,
            Firm.orgnr.not_in(skip),
            is_no_practice(FirmAtUtility.utility),
            Firm.checked_at.is_(None)
            | (waits & (Firm.checked_at < at - DAILY))
            | (Firm.checked_at < at - MONTHLY),
        )
        .order_by(Firm.checked_at.nulls_first(), FirmAtUtility.asked_at)
        .limit(1)
    )


def lock_to_publish(session: Session) -> list[Row]:
    """Lock and return the firms that a migration has marked for publishing."""
    rows = session.execute(
        select(Firm, FirmAtUtility)
        .join(FirmAtUtility, FirmAtUtility.firm_id == Firm.firm_id)
        .where(FirmAtUtility.needs_publishing)
        .order_by(Firm.firm_id, FirmAtUtility.utility)
        .with_for_update()
    ).all()
    return [(firm, known) for firm, known in rows]


def lock_unconfirmed(session: Session, at: datetime) -> list[Row]:
    """Lock and return approved firms that are due a yearly profile confirmation reminder."""
    rows = session.execute(
        select(Firm, FirmAtUtility)
        .join(FirmAtUtility, FirmAtUtility.firm_id == Firm.firm_id)
        .where(
            FirmAtUtility.status == "approved",
            FirmAtUtility.confirmed_at < at - YEARLY,
            FirmAtUtility.reminded_at.is_(None)
            | (FirmAtUtility.reminded_at < at - REMINDER_INTERVAL),
        )
        .order_by(FirmAtUtility.confirmed_at, FirmAtUtility.firm_id)
        .limit(REMINDER_BATCH_SIZE)
        .with_for_update(of=FirmAtUtility, skip_locked=True)
    ).all()
    return [(firm, known) for firm, known in rows]


def list_merged_into(session: Session, firm: FirmAtUtility) -> list[str]:
    """Return the ids of the firms that were merged into this one."""
    merged = select(FirmAtUtility.firm_id).filter_by(utility=firm.utility, merged_into=firm.firm_id)
    return sorted(session.scalars(merged))


def list_address_changes_by(
    session: Session, person_id: str, at: datetime
) -> Sequence[AddressChange]:
    """Return the unexpired address changes that a person has asked for, in all firms."""
    theirs = AddressChange.asked_by == person_id, AddressChange.expires_at > at
    return session.scalars(select(AddressChange).where(*theirs)).all()
