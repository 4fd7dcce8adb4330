"""The wording of incident pages, shared by notify and the lifeline."""

from __future__ import annotations

from services.chassis.i18n import show_date, show_time
from services.chassis.norway import show_phone
from services.notify.contract.types.emergencies import EmergencyReport, Place
from services.notify.delivery.messages.catalogue import word

LONGEST_DESCRIPTION = 300


def page_values(report: EmergencyReport, link: str) -> dict[str, str]:
    """Return the template values of `incident_page`, in bokmål. `link` is the incident's URL."""
    return {
        "severity": word(f"severity.{report.severity}", "nb"),
        "place": _dangers(report) + _water(report) + describe_place(report.place, "nb"),
        "description": _written(report) + _as_sentence(report.description),
        "reporter": _reporter(report),
        "phone": written_phone(report.reporter.phone),
        "link": link,
    }


def headline(report: EmergencyReport, severity: int) -> str:
    """Return a one-line summary in bokmål: current severity, hazards and location."""
    place = describe_place(report.place, "nb")
    return f"{word(f'severity.{severity}', 'nb')}. {_dangers(report)}{place}"


def gathered_values(report: EmergencyReport, count: int, link: str) -> dict[str, str]:
    """Return the template values of `incidents_gathered`: one report and the number of others."""
    values = page_values(report, link)
    named = {name: values[name] for name in ("place", "description", "phone", "link")}
    return {**named, "more": word("page.more", "nb", count=count - 1)}


def replaced_text(before: EmergencyReport, after: EmergencyReport) -> str:
    """Return a corrected report's former place and description, and the details that changed."""
    changed = (each for each in _details(before) if each and each not in _details(after))
    return "\n".join((f"{describe_place(before.place, 'nb')}. {before.description}", *changed))


def _details(report: EmergencyReport) -> tuple[str, ...]:
    lat, lon = report.place.lat, report.place.lon
    position = "" if lat is None else word("place.position", "nb", lat=f"{lat}", lon=f"{lon}")
    reporter = "" if report.unwritten else _reporter(report)
    phone = report.reporter.phone and written_phone(report.reporter.phone)
    return position, _dangers(report).strip(), _water(report).strip(), reporter, phone


def describe_place(place: Place, language: str) -> str:
    """Describe a location, most specific part first.

    Coordinates are used only if there is no text.
    """
    parts = [place.address]
    if place.gnr is not None and place.bnr is not None:
        parts.append(word("place.property", language, gnr=place.gnr, bnr=place.bnr))
    has_words = place.address or place.text
    if not has_words and place.near:
        parts.append(word("place.near", language, address=place.near))
    elif not has_words and place.lat is not None and place.lon is not None:
        parts.append(
            word("place.position", language, lat=f"{place.lat:.5f}", lon=f"{place.lon:.5f}")
        )
    parts.append(" ".join(place.text.split()))
    return ", ".join(part for part in parts if part) or word("place.unknown", language)


def reporter_name(report: EmergencyReport) -> str:
    """Return the reporter's name, or a placeholder if none was given."""
    return report.reporter.name or word("page.nameless", "nb")


def written_phone(phone: str) -> str:
    """Format a phone number for display.

    Invalid input is returned as is, so the page is still sent.
    """
    try:
        return show_phone(phone)
    except ValueError:
        return phone or word("place.unknown", "nb")


def _dangers(report: EmergencyReport) -> str:
    """Return the hazard warning, which comes first because the responder must know it."""
    if not report.hazards:
        return ""
    named = ", ".join(word(f"hazard.{each}", "nb") for each in report.hazards)
    return word("page.danger", "nb", hazards=named) + " "


def _water(report: EmergencyReport) -> str:
    if report.water_off in {"no", "unknown"}:
        return ""
    return word(f"page.water_off.{report.water_off}", "nb") + " "


def _written(report: EmergencyReport) -> str:
    """Return when a delayed report was written, since conditions may have changed."""
    if report.written_at is None:
        return ""
    day, time = show_date(report.written_at, "nb"), show_time(report.written_at, "nb")
    return word("page.written", "nb", day=day, time=time) + " "


def _reporter(report: EmergencyReport) -> str:
    """Return the reporter's name, role and firm, which indicate how reliable the report is."""
    role, name = report.reporter.role, reporter_name(report)
    trade = "" if role == "other" else word(f"reporter.{role}", "nb")
    return ", ".join(filter(None, (name, trade, report.reporter.firm)))


def _as_sentence(description: str) -> str:
    """Collapse a description to one line, truncate it, and end it with punctuation."""
    words = " ".join(description.split()).rstrip(".")
    if len(words) > LONGEST_DESCRIPTION:
        return f"{words[:LONGEST_DESCRIPTION]} ..."
    return words if words.endswith(("!", "?")) else f"{words}."
