"""Queries for news recipients."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from datetime import datetime

from sqlalchemy import ColumnElement, Text, delete, func, or_, select
from sqlalchemy.dialects.postgresql import array, insert
from sqlalchemy.orm import Session

from services.chassis.ids import secret
from services.notify.directory.model import FirmContact
from services.notify.directory.store import is_approved_firm
from services.notify.news.model import News, NewsReader


def lock_or_add(session: Session, utility: str, email: str, language: str) -> NewsReader:
    """Lock and return the recipient with this address, creating it if needed."""
    _add(session, utility, [(email.lower(), language)])
    return session.get_one(NewsReader, (utility, email.lower()), with_for_update=True)


def lock(session: Session, known_by: str) -> NewsReader | None:
    """Lock and return the recipient with this link token, or None."""
    found = select(NewsReader).where(NewsReader.secret == known_by).with_for_update()
    return session.scalars(found).one_or_none()


def subscribers(session: Session, utility: str) -> set[str]:
    """Return the addresses of confirmed, active subscribers."""
    confirmed = NewsReader.confirmed_at.is_not(None) & NewsReader.ended_at.is_(None)
    return set(
        session.scalars(select(NewsReader.email).where(NewsReader.utility == utility, confirmed))
    )


def add_firms(session: Session, utility: str, professions: Collection[str]) -> None:
    """Add approved firms of these professions as recipients, so that each has an unsubscribe
    link.
    """
    address = func.lower(FirmContact.email)
    firms = session.execute(
        select(address, func.min(FirmContact.language))
        .where(*_firms(utility), _is_any_of(professions))
        .group_by(address)
    ).all()
    _add(session, utility, [(email, language) for email, language in firms])


def next_to_mail(session: Session, article: News, limit: int) -> Sequence[NewsReader]:
    """Return an article's next recipients: confirmed subscribers and firms of its professions.

    Unsubscribed addresses are excluded.
    """
    has_profession = (
        select(FirmContact.firm_id)
        .where(*_firms(article.utility), _is_any_of(article.professions))
        .where(func.lower(FirmContact.email) == NewsReader.email)
    )
    theirs = select(NewsReader).where(
        NewsReader.utility == article.utility,
        NewsReader.email > (article.mailed_upto or ""),
        NewsReader.ended_at.is_(None),
        or_(NewsReader.confirmed_at.is_not(None), has_profession.exists()),
    )
    return session.scalars(theirs.order_by(NewsReader.email).limit(limit)).all()


def professions_of_firms(session: Session, utility: str) -> Sequence[tuple[str, Sequence[str]]]:
    """Return the address and professions of each approved firm that has not unsubscribed."""
    ended = select(NewsReader.email).where(
        NewsReader.utility == utility, NewsReader.ended_at.is_not(None)
    )
    found = session.execute(
        select(func.lower(FirmContact.email), FirmContact.professions).where(
            *_firms(utility), func.lower(FirmContact.email).not_in(ended)
        )
    )
    return [(email, professions) for email, professions in found]


def delete_unconfirmed(session: Session, asked_before: datetime) -> int:
    """Delete subscriptions that were never confirmed; return the number deleted."""
    unproven = NewsReader.confirmed_at.is_(None) & NewsReader.ended_at.is_(None)
    gone = delete(NewsReader).where(unproven, NewsReader.asked_at < asked_before)
    return len(session.scalars(gone.returning(NewsReader.email)).all())


def _firms(utility: str) -> tuple[ColumnElement[bool], ...]:
    """Return SQL conditions for the utility's approved firms that have an e-mail address."""
    return is_approved_firm(utility), FirmContact.email != ""


def _is_any_of(professions: Collection[str]) -> ColumnElement[bool]:
    has_any: ColumnElement[bool] = FirmContact.professions.has_any(
        array(sorted(professions), type_=Text)
    )
    return has_any


def _add(session: Session, utility: str, addresses: Sequence[tuple[str, str]]) -> None:
    """Insert (address, language) pairs as recipients, skipping existing ones."""
    rows = [
        {"utility": utility, "email": email, "language": language, "secret": secret()}
        for email, language in addresses
    ]
    if rows:
        session.execute(insert(NewsReader).values(rows).on_conflict_do_nothing())
