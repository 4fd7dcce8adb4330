"""SMS to the reporter of an emergency: the status link, the acknowledgement and the closing."""

from __future__ import annotations

from collections.abc import Sequence

from services.chassis.db.work import Work
from services.chassis.seal import seal
from services.notify.contract.types.emergencies import EmergencyReport
from services.notify.delivery import links
from services.notify.delivery.enqueue import send
from services.notify.delivery.store.deliveries import NewDelivery
from services.notify.directory import store as contacts
from services.notify.incidents.order_reports import is_order
from services.notify.incidents.rules.reporter_texts import LIMIT_WINDOW, MAX_PER_UTILITY, may_text
from services.notify.incidents.store import texted_reporters
from services.notify.incidents.texts import written_phone

RECEIVED, TAKEN, CLOSED = "report_received", "report_taken", "report_closed"


def queue_status_link(work: Work, report: EmergencyReport, secret: str) -> None:
    """Queue an SMS with the link to the status page, within the limits of `reporter_texts`.

    A report that reaches notify an hour late gets none, nor does a firm's order.
    """
    utility = contacts.find_utility(work.session, report.utility)
    if utility is None or is_order(report.source) or report.reported_at <= work.now - LIMIT_WINDOW:
        return
    texted_reporters.lock_status_links(work.session, report.utility)
    sent = _sent_last_hour(work, report.utility)
    if may_text(report, sent[RECEIVED], others=len(sent[TAKEN] + sent[CLOSED])):
        link = links.contractor(f"/akutt/{report.reference}/{{token}}")
        values = {"phone": written_phone(utility.duty_phone), "link": link}
        send(work, [_delivery(work, RECEIVED, report, values, sealed=seal(secret))])


def notify_reporters(
    work: Work, utility: str, references: Sequence[str], message: str = TAKEN
) -> None:
    """Queue an SMS to each incident's reporter, within the same limits."""
    at = contacts.find_utility(work.session, utility)
    if at is None:
        return
    sent = _sent_last_hour(work, utility)
    others = sum(len(each) for kind, each in sent.items() if kind != message)
    new: list[NewDelivery] = []
    for incident in texted_reporters.unbatched(work.session, references, MAX_PER_UTILITY):
        report = EmergencyReport.model_validate(incident.report)
        if may_text(report, sent[message], others):
            sent[message].append((report.reporter.phone, report.source))
            new.append(_delivery(work, message, report, {"phone": written_phone(at.duty_phone)}))
    send(work, new)


def _sent_last_hour(work: Work, utility: str) -> dict[str, list[tuple[str, str]]]:
    since = work.now - LIMIT_WINDOW
    return {
        RECEIVED: texted_reporters.linked_reporters(work.session, utility, f"{RECEIVED}:", since),
        TAKEN: texted_reporters.notified_reporters(work.session, utility, f"{TAKEN}:", since),
        CLOSED: texted_reporters.notified_reporters(work.session, utility, f"{CLOSED}:", since),
    }


def _delivery(
    work: Work,
    message: str,
    report: EmergencyReport,
    values: dict[str, str],
    sealed: str | None = None,
) -> NewDelivery:
    return NewDelivery(
        cause=f"{message}:{report.reference}",
        to="reporter",
        utility=report.utility,
        channel="sms",
        message=message,
        urgency="ordinary",
        recipient=report.reporter.phone,
        language=report.language,
        values={"reference": report.reference, **values},
        sealed=sealed,
        trace=work.trace,
        expires_at=None if message == CLOSED else work.now + LIMIT_WINDOW,  # it waits for daytime
    )
