"""The spoken script and key menu of alarm calls, for both providers.

It is always in bokmål, the utility's main language.
"""

from __future__ import annotations

import asyncio
from collections.abc import Iterable
from contextlib import suppress
from dataclasses import dataclass, replace

from gateway.emergency.lane import EmergencyLane
from gateway.emergency.receipt import MAX_WAIT
from gateway.platform.formats.phones import national_phone
from gateway.platform.rpc import CallFailed
from gateway.platform.state import Gateway
from gateway.platform.texts import texts
from services.chassis import clock
from services.notify.contract.operations.taking import HearIncident, PassOnIncident
from services.notify.contract.references import NOTICE, TEST, is_reference, is_test
from services.notify.contract.types.emergencies import EmergencyReport, Place
from services.notify.contract.types.incidents import Alarm, IncidentRow

LONGEST_DESCRIPTION = 400
TAKE, DETAILS, PASS_ON = "1", "2", "3"
SECONDS_TO_ANSWER = 10
REPEATS = 3
LARGEST_SPOKEN = 12
"""Largest count of further reports that is read out; above it, the call says "many"."""


@dataclass(frozen=True)
class Prompt:
    """The next prompt in a call, and whether to wait for a key press after it."""

    words: str
    listens: bool = False
    about: AlarmCall | None = None
    """What the next key press is about, if the call has moved on to another report."""


@dataclass(frozen=True)
class AlarmCall:
    """An alarm call about an incident. `more` is the number of further reports that it covers."""

    gateway: Gateway
    reference: str
    more: int = 0

    async def announcement(self, phone: str) -> Prompt:
        """Return the opening prompt: summary and key menu, or who has already taken the
        incident.
        """
        if is_test(self.reference):
            return Prompt(_translate("voice.test"), listens=True)
        if self.reference == NOTICE:
            return Prompt(_translate("voice.notice"))
        incident = await self._alarm(phone)
        if incident and incident.taken_by:
            return Prompt(_translate("voice.taken_by", name=incident.taken_by))
        requested = (
            _translate("voice.asked_by", name=incident.asked_by)
            if incident and incident.asked_by
            else ""
        )
        content = alarm(incident.report if incident else None, self.more)
        return Prompt(f"{requested} {content}".strip(), listens=True)

    async def answer(self, key: str, phone: str) -> Prompt:
        """Perform the action for a key press and return the next prompt.

        The result is stored first.
        """
        if key == TAKE and self.reference == TEST:
            return Prompt(_translate("voice.test_heard"))
        if key == TAKE and is_reference(self.reference):
            return await self._take(phone)
        if key == PASS_ON and is_reference(self.reference) and not is_test(self.reference):
            return await self._pass_on(phone)
        if key == DETAILS and (incident := await self._alarm(phone)):
            return Prompt(f"{_details(incident.report)} {_keys(self.more)}", listens=True)
        return await self._again("voice.another_key", phone)

    async def _take(self, phone: str) -> Prompt:
        try:
            incident = await self.gateway.part(EmergencyLane).acknowledge(
                self.reference, phone, clock.now()
            )
        except CallFailed, OSError:
            return await self._again("voice.not_recorded", phone)
        if is_test(self.reference):
            return Prompt(_translate("voice.test_heard"))
        spool = self.gateway.part(EmergencyLane).spool
        first = (spool.marked(self.reference, "acked") or {}).get("phone", phone)
        words = _taken_by_another(incident, phone) or _translate("voice.acknowledged")
        if incident is None and first != phone:  # the name is unknown while notify is down
            words = _translate("voice.taken_by", name=_translate("voice.colleague"))
        return await self._next_report(words, phone) if self.more else Prompt(words)

    async def _next_report(self, words: str, phone: str) -> Prompt:
        """Say `words`, and then announce the call's next unacknowledged report, if there is one."""
        spool = self.gateway.part(EmergencyLane).spool
        waiting = await asyncio.to_thread(spool.waiting_in_call, self.reference)
        if not waiting:
            known = await self._from_notify(phone)
            if known is None:
                return Prompt(f"{words} {_translate('voice.more_in_portal')}")
            waiting = [each for each in known.waiting if spool.marked(each, "acked") is None]
        if not waiting:
            return Prompt(words)
        following = AlarmCall(self.gateway, waiting[0], len(waiting) - 1)
        prompt = await following.announcement(phone)
        return replace(prompt, words=f"{words} {prompt.words}", about=following)

    async def _pass_on(self, phone: str) -> Prompt:
        request = PassOnIncident(reference=self.reference, phone=phone)
        key = f"{self.reference}.{phone}.{clock.now().timestamp()}.on"
        try:
            incident = await self.gateway.services.call(request, key=key, trace=self.reference)
        except CallFailed:
            return await self._again("voice.not_recorded", phone)
        return Prompt(_taken_by_another(incident, phone) or _translate("voice.passed_on"))

    async def _again(self, problem: str, phone: str) -> Prompt:
        """Return a prompt that explains why the key press failed, then repeats the announcement."""
        content = await self.announcement(phone)
        return replace(content, words=f"{_translate(problem)} {content.words}")

    async def _alarm(self, phone: str) -> Alarm | None:
        """Fetch the alarm from notify, or from any gateway's spool if notify is unavailable."""
        if not is_reference(self.reference):
            return None
        if known := await self._from_notify(phone):
            return known
        report = await self.gateway.part(EmergencyLane).report(self.reference)
        return Alarm(report=report) if report else None

    async def _from_notify(self, phone: str) -> Alarm | None:
        requested = HearIncident(reference=self.reference, phone=phone)
        with suppress(CallFailed, TimeoutError):
            async with asyncio.timeout(MAX_WAIT):
                return await self.gateway.services.call(requested, trace=self.reference)
        return None


def alarm(report: EmergencyReport | None, more: int = 0) -> str:
    """Return the spoken alarm: the report's summary, the number of further reports, and the
    menu.
    """
    return f"{_summary(report)} {_keys(more)}"


def _translate(text: str, **facts: object) -> str:
    return texts().text(text, "nb", **facts)


def _taken_by_another(incident: IncidentRow | None, phone: str) -> str:
    """Return a sentence if another person took the incident or it is closed; otherwise empty."""
    if incident is None or incident.acknowledged_by is None or incident.acknowledged_phone == phone:
        return ""
    if incident.state == "resolved":
        return _translate("voice.closed")
    return _translate("voice.taken_by", name=incident.acknowledged_by)


def _summary(report: EmergencyReport | None) -> str:
    """Summarise a report for speech: severity, hazards, water, location, reporter, description."""
    if report is None:
        return _translate("voice.unknown")
    parts = [
        _translate(f"voice.severity.{report.severity}"),
        _dangers(report),
        _water(report),
        spoken_location(report.place),
        _role(report),
        report.description[:LONGEST_DESCRIPTION],
    ]
    return _sentences(parts)


def _details(report: EmergencyReport) -> str:
    """Return the spoken details: location, full description, and the reporter's name and number."""
    name = report.reporter.name or texts().text("incoming.caller", "nb")
    phone = national_phone(report.reporter.phone)
    ring = _translate("voice.reporter", name=name, phone=phone) if phone else name
    return _sentences([spoken_location(report.place), report.description, ring])


def _sentences(parts: Iterable[str]) -> str:
    """Join the parts as sentences, each ending in exactly one punctuation mark."""
    content = filter(None, (part.strip().rstrip(". ") for part in parts))
    return " ".join(part if part.endswith(("!", "?")) else f"{part}." for part in content)


def _dangers(report: EmergencyReport) -> str:
    """Return the hazard warning, which responders need before the description; empty if none."""
    if not report.hazards:
        return ""
    named = ", ".join(texts().text(f"hazard.{each}", "nb").lower() for each in report.hazards)
    return _translate("voice.danger", hazards=named)


def _water(report: EmergencyReport) -> str:
    if report.water_off in {"no", "unknown"}:
        return ""
    return texts().text(f"incidents.water_off.{report.water_off}", "nb")


def _role(report: EmergencyReport) -> str:
    """Return a sentence naming the reporter's role; empty for the role `other`."""
    if report.reporter.role == "other":
        return ""
    role = texts().text(f"reporter.{report.reporter.role}", "nb").lower()
    return _translate("voice.reported_by", role=role)


def _keys(more: int) -> str:
    """Return the spoken key menu. Pressing 1 acknowledges only the report that was read out."""
    if not more:
        return _translate("voice.press")
    spoken = f"voice.number.{more}" if more <= LARGEST_SPOKEN else "voice.number.many"
    return _translate("voice.press_for_next", count=more, number=_translate(spoken))


def spoken_location(place: Place) -> str:
    """Describe a location for speech: address, nearby address, cadastral number or coordinates."""
    if place.address or place.text:
        return " ".join(part.strip(". ") for part in (place.address, place.text) if part)
    if place.near:
        return _translate("voice.near", address=place.near)
    if place.gnr:
        return _translate("voice.property", gnr=place.gnr, bnr=place.bnr or "")
    return _translate("voice.point", lat=place.lat, lon=place.lon)


def is_stop(text: str) -> bool:
    """Return whether an SMS asks for no more alerts."""
    return text.strip(" .!\r\n\t").upper() in ("STOPP", "STOP")


def is_acknowledgement(text: str) -> bool:
    """Return whether an SMS is the reply `1`, which acknowledges the sender's alarm."""
    return text.strip(" .!\r\n\t") == TAKE
