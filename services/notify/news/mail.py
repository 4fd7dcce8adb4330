"""Mail a published news article once to each subscriber and to firms of the chosen professions.

Addresses are processed in batches with a stored cursor, because a utility may have too many for one
transaction, and so that requests are not blocked behind them.
"""

from __future__ import annotations

from datetime import timedelta

from services.chassis.db.work import Work
from services.chassis.wake import wake
from services.notify.delivery import links
from services.notify.delivery.enqueue import queue_message
from services.notify.delivery.messages.catalogue import in_language
from services.notify.delivery.recipients import Recipient
from services.notify.delivery.store import deliveries
from services.notify.news.model import News, NewsReader
from services.notify.news.store import subscribers

STAYS_NEW = timedelta(days=2)
"""The maximum age at which an article is mailed; backdated imports are not."""
AT_ONCE = 100
"""The number of addresses mailed per transaction."""


def begin(work: Work, article: News) -> None:
    """Start mailing an article; `send_some` then works through its recipients."""
    article.mailed_at, article.mailed_upto = work.now, ""
    if article.professions:
        subscribers.add_firms(work.session, article.utility, article.professions)
    work.after_commit.append(lambda: wake("mail_news", 1))


def send_some(work: Work, article: News) -> int:
    """Queue the article for the next batch of addresses; return the batch size."""
    readers = subscribers.next_to_mail(work.session, article, AT_ONCE)
    article.mailed_upto = readers[-1].email if len(readers) == AT_ONCE else None
    queue_message(
        work,
        "news_post",
        [_addressed(reader) for reader in readers],
        lambda language: {
            "title": in_language(article.title, language),
            "lead": in_language(article.lead, language),
            "link": links.contractor(f"/nyheter/{article.slug}"),
        },
        about=_about(article),
        others_follow=True,
        utility=article.utility,
    )
    return len(readers)


def count_receivers(work: Work, article: News) -> int:
    """Return the number of recipients that the article has been queued for so far."""
    return deliveries.count_by_cause(work.session, f"news_post:{_about(article)}")


def _about(article: News) -> str:
    return f"{article.utility}:{article.slug}"


def _addressed(reader: NewsReader) -> Recipient:
    stop = links.contractor(f"/nyheter/avslutt/{reader.secret}")
    key = f"reader:{reader.utility}:{reader.email}"
    return Recipient(key, reader.language, reader.email, own={"stop_link": stop})
