"""Operations on news subscriptions."""

from __future__ import annotations

from collections import Counter
from datetime import timedelta
from typing import Any

from services.chassis.db.work import Work
from services.chassis.messages import Nothing
from services.notify.contract.errors import NewsReaderNotFound
from services.notify.contract.operations.news_readers import (
    AskForNews,
    ConfirmNews,
    CountNewsReaders,
    EndNews,
)
from services.notify.contract.types.news import NewsReaders
from services.notify.delivery import links
from services.notify.delivery.enqueue import queue_message
from services.notify.delivery.recipients import Recipient
from services.notify.news.model import NewsReader
from services.notify.news.store import subscribers as news_readers

ASKED_AGAIN = timedelta(minutes=10)
"""The minimum interval between confirmation links to one address."""


def ask_for_news(request: AskForNews, work: Work) -> Nothing:
    reader = news_readers.lock_or_add(
        work.session, request.utility, request.email, request.language
    )
    if reader.asked_at is not None and reader.asked_at > work.now - ASKED_AGAIN:
        return Nothing()
    reader.asked_at, reader.language = work.now, request.language
    queue_message(
        work,
        "news_wanted",
        [Recipient(f"reader:{reader.utility}:{reader.email}", reader.language, reader.email)],
        lambda _: {"link": links.contractor(f"/nyheter/bekreft/{reader.secret}")},
        about=f"{reader.utility}:{reader.email}:{work.now.isoformat()}",
        utility=reader.utility,
    )
    return Nothing()


def confirm_news(request: ConfirmNews, work: Work) -> Nothing:
    reader = _lock(work, request.secret)
    if reader.confirmed_at is None or reader.ended_at is not None:
        reader.confirmed_at, reader.ended_at = work.now, None
        work.record("news_confirmed", **_audit_arguments(reader))
    return Nothing()


def end_news(request: EndNews, work: Work) -> Nothing:
    """Unsubscribe an address; idempotent. Raises NewsReaderNotFound."""
    reader = _lock(work, request.secret)
    if reader.ended_at is None:
        reader.ended_at = work.now
        work.record("news_ended", **_audit_arguments(reader))
    return Nothing()


def count_news_readers(request: CountNewsReaders, work: Work) -> NewsReaders:
    utility, wanted = work.actor.utility, {*request.professions}
    firms = news_readers.professions_of_firms(work.session, utility)
    subscribers = news_readers.subscribers(work.session, utility)
    requested = {email for email, professions in firms if not wanted.isdisjoint(professions)}
    return NewsReaders(
        subscribers=len(subscribers),
        firms=len(requested - subscribers),
        by_profession=Counter(each for _, professions in firms for each in {*professions}),
    )


def _lock(work: Work, secret: str) -> NewsReader:
    reader = news_readers.lock(work.session, secret)
    if reader is None:
        raise NewsReaderNotFound
    return reader


def _audit_arguments(reader: NewsReader) -> dict[str, Any]:
    """Return audit log arguments without the address, because the audit log is never erased."""
    return {"chain": f"news_readers:{reader.utility}", "facts": {}, "utility": reader.utility}
