"""Periodic tasks of news articles."""

from __future__ import annotations

from datetime import timedelta

from services.chassis.db.work import Work
from services.notify.news import mail
from services.notify.news.store import articles, subscribers

CONFIRMED_WITHIN = timedelta(days=7)


def mail_news(work: Work) -> int:
    """Mail one published article to its next batch of recipients; return the batch size."""
    article = articles.lock_to_mail(work.session, work.now, work.now - mail.STAYS_NEW)
    if article is None:
        return 0
    if article.mailed_at is None:  # it was scheduled for later publication
        mail.begin(work, article)
    return mail.send_some(work, article)


def purge_unconfirmed_readers(work: Work) -> int:
    """Delete expired unconfirmed subscriptions; return the number deleted."""
    return subscribers.delete_unconfirmed(work.session, work.now - CONFIRMED_WITHIN)
