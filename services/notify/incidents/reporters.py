"""Notify reporters by SMS that their emergency report has been acknowledged."""

from __future__ import annotations

from collections.abc import Sequence

from services.chassis.db.work import Work
from services.notify.contract.types.emergencies import EmergencyReport
from services.notify.delivery.enqueue import send
from services.notify.delivery.store.deliveries import NewDelivery
from services.notify.directory import store as contacts
from services.notify.incidents.rules.reporter_texts import LIMIT_WINDOW, MAX_PER_UTILITY, may_text
from services.notify.incidents.store import incidents
from services.notify.incidents.texts import written_phone

MESSAGE = "report_taken"


def notify_reporters(work: Work, utility: str, taken: Sequence[str]) -> None:
    """Queue an SMS to each incident's reporter, within the limits of `reporter_texts`."""
    at = contacts.find_utility(work.session, utility)
    if at is None:
        return
    notified = incidents.notified_reporters(
        work.session, utility, f"{MESSAGE}:", work.now - LIMIT_WINDOW
    )
    new: list[NewDelivery] = []
    for incident in incidents.unbatched(work.session, taken, MAX_PER_UTILITY):
        report = EmergencyReport.model_validate(incident.report)
        if may_text(report, notified):
            notified.append((report.reporter.phone, report.source))
            new.append(
                NewDelivery(
                    cause=f"{MESSAGE}:{report.reference}",
                    to="reporter",
                    utility=utility,
                    channel="sms",
                    message=MESSAGE,
                    urgency="ordinary",
                    recipient=report.reporter.phone,
                    language=report.language,
                    values={"reference": report.reference, "phone": written_phone(at.duty_phone)},
                    trace=work.trace,
                    expires_at=work.now + LIMIT_WINDOW,
                )
            )
    send(work, new)
