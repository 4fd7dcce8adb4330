"""Ends again the webhooks, subscriptions and publications that have ended since the backup."""

from __future__ import annotations

from collections import defaultdict

from sqlalchemy import delete, select

from services.chassis.db.restoring import Restoring, copy
from services.notify.contract.events.incidents import IncidentPhotoRemoved
from services.notify.contract.events.public_files import PublicFilesChanged
from services.notify.directory.model import FirmContact
from services.notify.news.model import News, NewsReader
from services.notify.public_files.model import PublicFile
from services.notify.public_files.pages import publish_files_changed
from services.notify.public_notices import subscribers
from services.notify.public_notices.model import Subscription
from services.notify.webhooks.model import Webhook


def end_webhooks(restoring: Restoring) -> None:
    session = restoring.work.session
    deleted = [entry.chain.partition(":")[2] for entry in restoring.audited("webhook_deleted")]
    session.execute(delete(Webhook).where(Webhook.webhook_id.in_(deleted)))
    for newer, webhook in restoring.compare(Webhook):
        if webhook:
            webhook.paused = webhook.paused or newer.paused
            copy(newer, webhook, "sealed_secret", "sealed_previous", "rotated_at")
        else:
            owner = _owner(restoring, newer)
            restoring.report(newer.utility, "key", newer.name, newer.created_at, inform=owner)
    if not restoring.restore.is_complete:
        for each in session.scalars(select(Webhook).filter_by(paused=None)).all():
            restoring.report(each.utility, "paused", each.name, inform=_owner(restoring, each))


def _owner(restoring: Restoring, webhook: Webhook) -> str:
    firm = restoring.work.session.get(FirmContact, (webhook.utility, webhook.firm_id))
    return f"{firm.name}, {firm.email}" if firm else ""


def update_subscribers(restoring: Restoring) -> None:
    """Erase those who have left. Retain those who have joined, since nobody could ask them to."""
    session, newer = restoring.work.session, restoring.newer(Subscription)
    left_at = {entry.utility for entry in restoring.audited("subscription_ended")}
    remaining = {each.subscription_id for each in newer}
    ended: defaultdict[str, list[Subscription]] = defaultdict(list)
    stored = {each.subscription_id: each for each in session.scalars(select(Subscription))}
    for each in stored.values():
        if each.utility in left_at and each.subscription_id not in remaining:
            ended[each.recipient_key].append(each)
    for own in ended.values():
        subscribers.erase(session, own)
    for each in newer:
        if each.confirmed_at:
            session.merge(each)
    for reader in restoring.newer(NewsReader):
        session.merge(reader)


def unpublish(restoring: Restoring) -> None:
    session = restoring.work.session
    for entry in restoring.audited(PublicFilesChanged.type_name()):
        event = PublicFilesChanged.model_validate(entry.facts)
        gone = delete(PublicFile).where(PublicFile.document_id.in_(event.removed))
        if removed := session.scalars(gone.returning(PublicFile.document_id)).all():
            work = restoring.at(entry.utility)
            publish_files_changed(work, event.shown_on, event.public_since, removed=removed)
    for newer, article in restoring.compare(News):
        if article and article.published_at and not newer.published_at:
            article.published_at = article.mailed_upto = None
            publish_files_changed(restoring.at(article.utility), f"news:{article.slug}", None)
        elif article and article.published_at:  # a correction may have removed a name
            copy(newer, article, "title", "lead", "body", "corrections", "updated_at")


def remove_photos(restoring: Restoring) -> None:
    for entry in restoring.audited(IncidentPhotoRemoved.type_name()):
        restoring.at(entry.utility).emit(IncidentPhotoRemoved.model_validate(entry.facts))
