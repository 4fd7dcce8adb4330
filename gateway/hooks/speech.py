"""What the person on call hears, whoever carries the call; bokmål, as alarms are read out in the
utility's main language.
"""

from __future__ import annotations

import asyncio
from collections.abc import Iterable
from contextlib import suppress
from dataclasses import dataclass, replace

from gateway.emergency.lane import EmergencyLane
from gateway.emergency.receipt import LONGEST_WAIT
from gateway.features.incidents.logbook import national
from gateway.platform.rpc import CallFailed
from gateway.platform.state import Gateway
from gateway.platform.texts import texts
from services.chassis import clock
from services.notify.contract.operations.taking import HearIncident, PassOnIncident
from services.notify.contract.references import NOTICE, TEST, is_reference, is_test
from services.notify.contract.types.emergencies import EmergencyReport, Place
from services.notify.contract.types.incidents import Alarm, IncidentRow

LONGEST_DESCRIPTION = 400
TAKE, HEAR_MORE, PASS_ON = "1", "2", "3"
SECONDS_TO_ANSWER = 10
TIMES = 3
LARGEST_SPOKEN = 12
"""Beyond it the exact number is left to the portal."""


@dataclass(frozen=True)
class Said:
    """What the called person hears next, and whether a key is listened for then."""

    words: str
    listens: bool = False


@dataclass(frozen=True)
class AlarmCall:
    """A call about an incident; `more` is how many further ones it tells of."""

    gateway: Gateway
    reference: str
    more: int = 0

    async def announcement(self, phone: str) -> Said:
        """What it is about, and what each key does; or who has taken it while the phone rang."""
        if is_test(self.reference):
            return Said(_say("voice.test"), listens=True)
        if self.reference == NOTICE:
            return Said(_say("voice.notice"))
        told = await self._alarm(phone)
        if told and told.taken_by:
            return Said(_say("voice.taken_by", name=told.taken_by))
        asked = _say("voice.asked_by", name=told.asked_by) if told and told.asked_by else ""
        said = alarm(told.report if told else None, self.more)
        return Said(f"{asked} {said}".strip(), listens=True)

    async def answer(self, key: str, phone: str) -> Said:
        """Do what the key says: it is done, and kept, when this returns."""
        if key == TAKE and self.reference == TEST:
            return Said(_say("voice.test_heard"))
        if key == TAKE and is_reference(self.reference):
            return await self._take(phone)
        if key == PASS_ON and is_reference(self.reference) and not is_test(self.reference):
            return await self._pass_on(phone)
        if key == HEAR_MORE and (told := await self._alarm(phone)):
            return Said(f"{_details(told.report)} {_keys(self.more)}", listens=True)
        return await self._again("voice.another_key", phone)

    async def _take(self, phone: str) -> Said:
        try:
            told = await self.gateway.part(EmergencyLane).acknowledge(
                self.reference, phone, clock.now()
            )
        except (CallFailed, OSError):
            return await self._again("voice.not_recorded", phone)
        if is_test(self.reference):
            return Said(_say("voice.test_heard"))
        spool = self.gateway.part(EmergencyLane).spool
        first = (spool.marked(self.reference, "acked") or {}).get("phone", phone)
        if told is None and first != phone:  # with notify away the name is not known
            return Said(_say("voice.taken_by", name=_say("voice.colleague")))
        return Said(_had_by_another(told, phone) or _say("voice.acknowledged"))

    async def _pass_on(self, phone: str) -> Said:
        request = PassOnIncident(reference=self.reference, phone=phone)
        key = f"{self.reference}.{phone}.{clock.now().timestamp()}.on"
        try:
            told = await self.gateway.services.call(request, key=key, trace=self.reference)
        except CallFailed:
            return await self._again("voice.not_recorded", phone)
        return Said(_had_by_another(told, phone) or _say("voice.passed_on"))

    async def _again(self, problem: str, phone: str) -> Said:
        """Why the key did nothing, and everything once more."""
        said = await self.announcement(phone)
        return replace(said, words=f"{_say(problem)} {said.words}")

    async def _alarm(self, phone: str) -> Alarm | None:
        """As notify has it; with it away, as it lies in the spool."""
        if not is_reference(self.reference):
            return None
        asked = HearIncident(reference=self.reference, phone=phone)
        with suppress(CallFailed, TimeoutError):
            async with asyncio.timeout(LONGEST_WAIT):
                return await self.gateway.services.call(asked, trace=self.reference)
        report = self.gateway.part(EmergencyLane).spool.report(self.reference)
        return Alarm(report=report) if report else None


def alarm(report: EmergencyReport | None, more: int = 0) -> str:
    """The report in a few sentences, how many more there are, and what each key does."""
    return f"{_summary(report)} {_keys(more)}"


def _say(text: str, **facts: object) -> str:
    return texts().text(text, "nb", **facts)


def _had_by_another(told: IncidentRow | None, phone: str) -> str:
    """Who was first, or that it is closed; empty when it is the caller's, as far as is known."""
    if told is None or told.acknowledged_by is None or told.acknowledged_phone == phone:
        return ""
    if told.state == "resolved":
        return _say("voice.closed")
    return _say("voice.taken_by", name=told.acknowledged_by)


def _summary(report: EmergencyReport | None) -> str:
    """The danger first, then where, who says so, and what."""
    if report is None:
        return _say("voice.unknown")
    parts = [
        _say(f"voice.severity.{report.severity}"),
        _dangers(report),
        _water(report),
        where(report.place),
        _role(report),
        report.description[:LONGEST_DESCRIPTION],
    ]
    return _sentences(parts)


def _details(report: EmergencyReport) -> str:
    """All that was said, and whom to ring."""
    name = report.reporter.name or texts().text("incoming.caller", "nb")
    phone = national(report.reporter.phone)
    ring = _say("voice.reporter", name=name, phone=phone) if phone else name
    return _sentences([where(report.place), report.description, ring])


def _sentences(parts: Iterable[str]) -> str:
    """Each with one mark at its end."""
    said = filter(None, (part.strip().rstrip(". ") for part in parts))
    return " ".join(part if part.endswith(("!", "?")) else f"{part}." for part in said)


def _dangers(report: EmergencyReport) -> str:
    """Before what happened: whoever goes there must know."""
    if not report.hazards:
        return ""
    named = ", ".join(texts().text(f"hazard.{each}", "nb").lower() for each in report.hazards)
    return _say("voice.danger", hazards=named)


def _water(report: EmergencyReport) -> str:
    if report.water_off == "no":
        return ""
    return texts().text(f"incidents.water_off.{report.water_off}", "nb")


def _role(report: EmergencyReport) -> str:
    """Of whoever reports, where it tells something."""
    if report.reporter.role == "other":
        return ""
    role = texts().text(f"reporter.{report.reporter.role}", "nb").lower()
    return _say("voice.reported_by", role=role)


def _keys(more: int) -> str:
    """What each key does; a 1 takes everything the call tells of."""
    if not more:
        return _say("voice.press")
    spoken = f"voice.number.{more}" if more <= LARGEST_SPOKEN else "voice.number.many"
    return _say("voice.press_for_all", count=more, number=_say(spoken))


def where(place: Place) -> str:
    """The place as one would say it."""
    if place.address or place.text:
        return " ".join(part.strip(". ") for part in (place.address, place.text) if part)
    if place.near:
        return _say("voice.near", address=place.near)
    if place.gnr:
        return _say("voice.property", gnr=place.gnr, bnr=place.bnr or "")
    return _say("voice.point", lat=place.lat, lon=place.lon)


def is_a_one(text: str) -> bool:
    """True for a text message that takes what its sender was told of."""
    return text.strip(" .!\r\n\t") == TAKE
