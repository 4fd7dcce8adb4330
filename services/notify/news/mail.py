"""A post that is public goes by mail to those who have news so, to each once: firms of further
professions can have it later.

Some addresses at a time, each lot with where it ended: a utility may have more readers than one
transaction can write to, and whoever waits for an answer is never behind all of them.
"""

from __future__ import annotations

from datetime import timedelta

from services.chassis.db.work import Work
from services.chassis.wake import wake
from services.notify.delivery import links
from services.notify.delivery.enqueue import tell
from services.notify.delivery.messages.catalogue import in_language
from services.notify.delivery.store import deliveries
from services.notify.directory.store import Recipient
from services.notify.news.model import News, NewsReader
from services.notify.news.store import subscribers

STAYS_NEW = timedelta(days=2)
"""One dated longer back, as an imported one is, is no news."""
AT_ONCE = 100
"""Addresses written to in one transaction."""


def begin(work: Work, post: News) -> None:
    """From now on `send_some` writes to subscribers, and to firms of the chosen professions."""
    post.mailed_at, post.mailed_upto = work.now, ""
    if post.professions:
        subscribers.add_firms(work.session, post.utility, post.professions)
    work.after_commit.append(lambda: wake("mail_news", 1))


def send_some(work: Work, post: News) -> int:
    """To the next of them by address; returns how many were looked at."""
    readers = subscribers.next_to_mail(work.session, post, AT_ONCE)
    post.mailed_upto = readers[-1].email if len(readers) == AT_ONCE else None
    tell(
        work,
        "news_post",
        [_addressed(reader) for reader in readers],
        lambda language: {
            "title": in_language(post.title, language),
            "lead": in_language(post.lead, language),
            "link": links.contractor(f"/nyheter/{post.slug}"),
        },
        about=_about(post),
        others_follow=True,
        utility=post.utility,
    )
    return len(readers)


def count_receivers(work: Work, post: News) -> int:
    """How many have been written to; more follow until all have."""
    return deliveries.count_told(work.session, f"news_post:{_about(post)}")


def _about(post: News) -> str:
    return f"{post.utility}:{post.slug}"


def _addressed(reader: NewsReader) -> Recipient:
    stop = links.contractor(f"/nyheter/avslutt/{reader.secret}")
    key = f"reader:{reader.utility}:{reader.email}"
    return Recipient(key, reader.language, reader.email, own={"stop_link": stop})
