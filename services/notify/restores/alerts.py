"""Reports the messages that went out since the backup, and alerts the staff."""

from __future__ import annotations

from datetime import datetime
from functools import partial

from services.chassis.clock import OSLO
from services.chassis.db.restoring import Restoring, copy
from services.chassis.db.tables import Restore
from services.chassis.db.work import Work
from services.chassis.i18n import Language
from services.notify.delivery import capacities, links
from services.notify.delivery.enqueue import queue_message
from services.notify.delivery.model.deliveries import Delivery
from services.notify.public_notices.model import PublicNotice
from services.notify.restores.emergencies import retain_notices


def settle_deliveries(restoring: Restoring) -> None:
    """Do not send again what was queued at the backup, and list what was sent about cases."""
    for newer, delivery in restoring.compare(Delivery):
        if delivery and newer.state not in ("waiting", "sending"):
            copy(newer, delivery, "state", "sent_at", "provider_id", "problem", "sealed")
            delivery.execute_after = None
        elif delivery is None and newer.case_id and newer.sent_at:
            number, about = newer.values.get("number", ""), {"inform": newer.recipient}
            restoring.report(
                newer.utility, "message", number, newer.sent_at, detail=newer.message, **about
            )


def alert_staff(restoring: Restoring) -> None:
    published = retain_notices(restoring)
    for utility in restoring.utilities:
        alert(
            restoring.at(utility), restoring.restore, [x for x in published if x.utility == utility]
        )


def alert(work: Work, restore: Restore, notices: list[PublicNotice]) -> None:
    """Alert the duty centre to the notices, and ask administrators and archivists for a review."""
    send = partial(queue_message, work, about=f"{restore.id}:{work.actor.utility}")
    period = {"starts": _time(restore.backup_at), "ends": _time(restore.at)}
    values = period | {"link": links.operator("/gjenoppretting")}
    duty = [capacities.role("duty_officer", otherwise=capacities.role("administrator"))]
    if notices:
        send("restore_with_notices", duty, partial(_with_titles, values, notices))
    else:
        send("restore_check_notices", duty, lambda _: values)
    send("restore_to_review", [capacities.role("administrator", "archivist")], lambda _: values)


def _with_titles(
    values: dict[str, str], notices: list[PublicNotice], language: Language
) -> dict[str, str]:
    titles = "; ".join(_title(each, language) for each in notices)
    return values | {"count": str(len(notices)), "title": titles}


def _title(notice: PublicNotice, language: Language) -> str:
    return str(notice.title.get(language) or notice.title["nb"])


def _time(instant: datetime) -> str:
    return f"{instant.astimezone(OSLO):%d.%m.%Y %H:%M}"
