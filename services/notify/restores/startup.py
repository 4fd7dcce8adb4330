"""The task that applies a restore before the service sends anything."""

from __future__ import annotations

from services.chassis.db import restoring
from services.chassis.db.work import Work
from services.notify.directory import store as contacts
from services.notify.restores import alerts, emergencies, protections


def apply_restores(work: Work) -> int:
    return restoring.apply(
        work,
        lambda: contacts.utilities(work.session),
        protections.end_webhooks,
        protections.update_subscribers,
        protections.unpublish,
        emergencies.retain_incidents,
        protections.remove_photos,
        alerts.settle_deliveries,
        alerts.alert_staff,
        lambda restored: restored.add_tasks("administrator"),
    )
