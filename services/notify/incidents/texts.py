"""What the person on call is told of incidents: the same words from notify and the lifeline."""

from __future__ import annotations

from services.chassis.i18n import show_date, show_time
from services.chassis.norway import show_phone
from services.notify.contract.types.emergencies import EmergencyReport, Place
from services.notify.delivery.messages.catalogue import word

LONGEST_DESCRIPTION = 300


def page_values(report: EmergencyReport, link: str) -> dict[str, str]:
    """The values of `incident_page`, in bokmål; `link` leads to the incident in the portal."""
    return {
        "severity": word(f"severity.{report.severity}", "nb"),
        "place": _dangers(report) + _water(report) + describe_place(report.place, "nb"),
        "description": _written(report) + _as_sentence(report.description),
        "reporter": _reporter(report),
        "phone": written_phone(report.reporter.phone),
        "link": link,
    }


def headline(report: EmergencyReport, severity: int) -> str:
    """How grave it is by now, the dangers and where, in bokmål."""
    place = describe_place(report.place, "nb")
    return f"{word(f'severity.{severity}', 'nb')}. {_dangers(report)}{place}"


def gathered_values(report: EmergencyReport, count: int, link: str) -> dict[str, str]:
    """The values of `incidents_gathered`, in bokmål: one of them, and how many more there are."""
    values = page_values(report, link)
    named = {name: values[name] for name in ("place", "description", "phone", "link")}
    return {**named, "more": word("page.more", "nb", count=count - 1)}


def describe_place(place: Place, language: str) -> str:
    """What the reporter said of where it is, most telling first; a position only without words."""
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
    """As given; few leave it out, and somebody has to be rung back all the same."""
    return report.reporter.name or word("page.nameless", "nb")


def written_phone(phone: str) -> str:
    """As people write it; as it stands when it is no number, for the text is sent all the same."""
    try:
        return show_phone(phone)
    except ValueError:
        return phone or word("place.unknown", "nb")


def _dangers(report: EmergencyReport) -> str:
    """Before what happened: whoever goes there must know."""
    if not report.hazards:
        return ""
    named = ", ".join(word(f"hazard.{each}", "nb") for each in report.hazards)
    return word("page.danger", "nb", hazards=named) + " "


def _water(report: EmergencyReport) -> str:
    return (
        "" if report.water_off == "no" else word(f"page.water_off.{report.water_off}", "nb") + " "
    )


def _written(report: EmergencyReport) -> str:
    """It may look otherwise there by now."""
    if report.written_at is None:
        return ""
    day, time = show_date(report.written_at, "nb"), show_time(report.written_at, "nb")
    return word("page.written", "nb", day=day, time=time) + " "


def _reporter(report: EmergencyReport) -> str:
    """Whose word it is tells how sure it is."""
    role, name = report.reporter.role, reporter_name(report)
    trade = "" if role == "other" else word(f"reporter.{role}", "nb")
    return ", ".join(filter(None, (name, trade, report.reporter.firm)))


def _as_sentence(description: str) -> str:
    """On one line, shortened, with one mark at its end."""
    words = " ".join(description.split()).rstrip(".")
    if len(words) > LONGEST_DESCRIPTION:
        return f"{words[:LONGEST_DESCRIPTION]} ..."
    return words if words.endswith(("!", "?")) else f"{words}."
