"""What a subscriber is sent about an outage: what has changed at their address."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace

from services.chassis.i18n import LANGUAGES, Language
from services.chassis.messages import version_of
from services.notify.delivery import links
from services.notify.delivery.messages.catalogue import word
from services.notify.public_notices.model import PublicNotice, Subscription
from services.notify.public_notices.rules import RULES
from services.notify.public_notices.situation import Announced, Situation, with_others

REMEMBERED = 50
"""The number of outages for which an address's last alert is stored."""
UNKNOWN = "?"
"""The mark of an address whose last message was not sent, or was sent by an earlier release."""
LEFT = "left"
"""The mark of an address that is no longer in the area, and so gets nothing more."""


@dataclass(frozen=True)
class Alert:
    """A message to subscribers, by language."""

    notice_id: str
    title: dict[str, str]
    lead: dict[str, str]
    advice: dict[str, str]
    note: dict[str, str]
    mark: str
    """An address is not sent two alerts in a row with the same mark."""

    @property
    def fingerprint(self) -> str:
        return version_of({"title": self.title, "lead": self.lead})

    def values(self, language: Language, *, is_sms: bool) -> dict[str, str]:
        note = self.note.get(language) or self.note.get("nb", "")
        lead = self.lead[language]
        return {
            "title": self.title[language],
            "lead": " ".join([lead, *note.split()]) if is_sms else lead,
            "advice": self.advice[language],
            "note": note,
            "link": links.contractor(f"/driftsmeldinger/{self.notice_id}"),
        }


def of_notice(notice: PublicNotice) -> Alert:
    mark = version_of({name: getattr(notice, name) for name in ("title", "lead", "note")})
    title = _corrected(notice.title) if notice.correction else notice.title
    return Alert(notice.notice_id, title, notice.lead, notice.advice, notice.note, mark)


def in_force(announced: Announced, *, is_first: bool = False) -> Alert:
    """Return the notice with the title of the area in force. A shorter title alone is no news.

    An address's first alert about an outage corrects nothing.
    """
    is_corrected = announced.notice.correction and not is_first
    title = _corrected(announced.title) if is_corrected else announced.title
    return replace(of_notice(announced.notice), title=title)


def for_recipient(situation: Situation, own: Sequence[Subscription]) -> Iterator[Alert]:
    """Yield what is new at a recipient's addresses, each text once, and mark it as sent.

    If there are several addresses, an alert names those that it is about.
    """
    found: list[tuple[Alert, str]] = []
    for to in own:
        if alert := _for_address(situation, to):
            newest = sorted(to.last_sent.items())[-REMEMBERED:]
            to.last_sent = {**dict(newest), situation.notice.outage_id or "": alert.mark}
            found.append((replace(alert, mark=""), to.address))
    for alert in {x.fingerprint: x for x, _ in found}.values():
        start = _words("at", addresses=", ".join(at for each, at in found if each == alert))
        lead: dict[str, str] = {each: f"{start[each]} {alert.lead[each]}" for each in LANGUAGES}
        yield replace(alert, lead=lead) if len(own) > 1 else alert


def _for_address(situation: Situation, to: Subscription) -> Alert | None:
    """Return the alert for an address, or None if it has nothing new."""
    notice, state = situation.notice, situation.state
    last, phase = to.last_sent.get(notice.outage_id or ""), state.phase_at(to.lat, to.lon)
    if phase in ("planned", "off") and not RULES[notice.kind].ends_matter:
        alert = in_force(situation.own, is_first=last is None)
        here = [x for x in situation.others_named if x.state.phase_at(to.lat, to.lon) == "off"]
        alert = replace(alert, lead=with_others(notice, alert.lead, here))
    elif last in (None, LEFT):
        return None
    else:
        alert = _with_what_remains(situation, to, _ending(situation, to))
    return None if alert.mark == last else alert


def _ending(situation: Situation, to: Subscription) -> Alert:
    notice, state = situation.notice, situation.state
    if RULES[notice.kind].ends_matter or not state.is_in_force:
        return of_notice(notice)
    if part := state.ending_at(to.lat, to.lon):
        ending = situation.work.session.get_one(PublicNotice, part.source_id)
        return replace(of_notice(ending), mark=LEFT)
    title = _words(f"not_here.{RULES[notice.kind].outage}", address=to.address)
    lead = _words("not_here.lead", area=situation.own.name)
    return Alert(notice.notice_id, title, lead, dict.fromkeys(lead, ""), {}, LEFT)


def _with_what_remains(situation: Situation, to: Subscription, ending: Alert) -> Alert:
    """Name the address's other outages, and those of the same kind in the ending's area.

    One of the same kind at the address replaces the good news, unless that is about a plan.
    """
    notice, kind = situation.notice, RULES[situation.notice.kind].outage
    here = [x for x in situation.others if x.state.phase_at(to.lat, to.lon) in ("planned", "off")]
    same = [x for x in here if RULES[x.notice.kind].outage == kind and x.state.phase == "off"]
    if not same or _cancels_a_plan(situation):
        nearby = [x for x in situation.overlapping if RULES[x.notice.kind].outage == kind]
        return replace(ending, lead=with_others(notice, ending.lead, [*here, *nearby]))
    other = same[0].notice
    start = _words("another_applies")
    lead: dict[str, str] = {each: f"{start[each]} {other.lead[each]}" for each in LANGUAGES}
    return Alert(other.notice_id, same[0].title, lead, other.advice, other.note, ending.mark)


def _cancels_a_plan(situation: Situation) -> bool:
    notice = situation.notice
    if notice.kind != "closure_cancelled":
        return False
    plan = situation.work.session.get_one(PublicNotice, notice.follows)
    return bool(plan.starts_at and plan.published_at and plan.starts_at > plan.published_at)


def _corrected(title: dict[str, str]) -> dict[str, str]:
    return {each: word("public_notice.corrected", each, title=title[each]) for each in LANGUAGES}


def _words(key: str, **values: str) -> dict[str, str]:
    return {each: word(f"public_notice.{key}", each, **values) for each in LANGUAGES}
