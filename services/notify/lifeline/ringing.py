"""One attempt to reach the person on call: a call about all due reports, and SMS with details."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, field

from services.chassis import clock, faults, tracing
from services.chassis.logging import logger
from services.notify.contract.types.emergencies import EmergencyReport
from services.notify.delivery import links
from services.notify.delivery.messages.rendering import call_opening, sms_of
from services.notify.delivery.providers.telephone import Telephone
from services.notify.delivery.rules.outcome import Accepted, Unknown
from services.notify.incidents.texts import gathered_values, page_values
from services.notify.lifeline.metrics import RINGS, TEXTS
from services.notify.lifeline.on_call import OnCallList
from services.notify.lifeline.phone_use import PhoneUse
from services.notify.lifeline.replicas import Replicas
from services.notify.lifeline.spool import Spool

log = logger(__name__)
TRIES_TO_TEXT = 3


@dataclass
class Dialler:
    """Pages about one utility's reports at a time, and tracks which SMS each phone has received."""

    spool: Spool
    on_call: OnCallList
    telephone: Telephone
    replicas: Replicas
    use: PhoneUse = field(default_factory=PhoneUse)
    _texted: set[tuple[str, str]] = field(default_factory=set)
    """The (phone, reference) pairs already sent by SMS; cleared once a call is accepted."""

    def ring(self, reports: Sequence[EmergencyReport], tries: int) -> bool | None:
        """Call about the reports; return True once the call is accepted and the markers are on
        disk.

        The first report leads the call. Returns None if the phone is rate-limited, in which case
        only SMS are sent. `tries` rotates through the on-call phones.
        """
        phones = self.on_call.phones(reports[0].utility, clock.now())
        if not phones:
            log.error("no_phone_to_page", reference=reports[0].reference)
            RINGS.labels("nobody").inc()
            return False
        open_ones = [each for each in reports if not self.spool.is_settled(each.reference)]
        if not open_ones:
            return True
        phone = phones[tries % len(phones)]
        accepted = self._call(phone, open_ones, tries)
        if accepted is not False or tries < len(phones):
            self._text(phone, open_ones, called=accepted is not None)
        if accepted:
            self._texted -= {(each, report.reference) for each in phones for report in open_ones}
        return accepted

    def _call(self, phone: str, reports: Sequence[EmergencyReport], tries: int) -> bool | None:
        first, at = reports[0], clock.now()
        by_others = self.replicas.others(at).calls(phone)
        if not self.use.may_call(phone, first.source_count, at, by_others):
            return None
        faults.point("lifeline-between-decision-and-ring")
        content = call_opening(page_values(first, ""))
        with self._span("call", first, tries + 1) as span:
            answer = self.telephone.ring(
                phone, first.reference, words=content, more=len(reports) - 1
            )
            span.attempted(type(answer).__name__, failed=not isinstance(answer, Accepted))
        RINGS.labels(type(answer).__name__.lower()).inc()
        if isinstance(answer, Accepted):
            faults.point("lifeline-between-ring-and-mark")
            references = [report.reference for report in reports]
            self.spool.mark_called(references, clock.now(), answer.provider_id)
            self.replicas.publish("call", phone, first.reference)
        elif not isinstance(answer, Unknown):
            self.use.not_called(phone, at)
        log.warning(
            "lifeline_called",
            reference=first.reference,
            reports=len(reports),
            try_number=tries + 1,
            outcome=type(answer).__name__,
            problem=getattr(answer, "problem", ""),
        )
        return isinstance(answer, Accepted)

    def _text(self, phone: str, reports: Sequence[EmergencyReport], *, called: bool) -> None:
        """Send each report its own SMS once.

        Batched reports share one SMS that accompanies the call.
        """
        gathered = []
        others = self.replicas.others(clock.now())
        texted_by_others, by_others = others.texted(phone), others.text_count(phone)
        for report in reports:
            if (phone, report.reference) in self._texted or report.reference in texted_by_others:
                continue
            if self.use.may_text(phone, report.source_count, clock.now(), by_others):
                if self._send_text(phone, report, _words_of(report)):
                    self._texted.add((phone, report.reference))
                    self.replicas.publish("sms", phone, report.reference)
            else:
                gathered.append(report)
        if called and len(gathered) == 1:
            self._send_text(phone, gathered[0], _words_of(gathered[0]))
        elif called and gathered:
            first = gathered[0]
            values = gathered_values(first, len(gathered), links.incident(first.reference))
            self._send_text(phone, first, sms_of("incidents_gathered", "nb", values))

    def _send_text(self, phone: str, about: EmergencyReport, text: str) -> bool:
        """Send an SMS with a few retries. Failure is tolerated, because the call matters most."""
        for attempt in range(1, TRIES_TO_TEXT + 1):
            with self._span("sms", about, attempt) as span:
                answer = self.telephone.text(phone, text, urgent=True)
                span.attempted(type(answer).__name__, failed=not isinstance(answer, Accepted))
            TEXTS.labels(type(answer).__name__.lower()).inc()
            if isinstance(answer, Accepted):
                return True
        return False

    def _span(self, channel: str, report: EmergencyReport, attempt: int) -> tracing.Span:
        return tracing.delivery(
            "send",
            channel,
            message="incident_page",
            attempt=attempt,
            request_id=report.reference,
            parent=self.spool.traceparent(report.reference),
        )


def _words_of(report: EmergencyReport) -> str:
    return sms_of("incident_page", "nb", page_values(report, links.incident(report.reference)))
