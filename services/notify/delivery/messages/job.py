"""The address, customer and reference with which a message about a case begins.

A fitter knows a job by these, not by its case number. Firms type them, so a subject gets them only
in mail to the applicant firm itself, and a part that contains a link is left out.
"""

from __future__ import annotations

from collections.abc import Mapping

from services.chassis.messages import holds_link
from services.chassis.text import without_invisible
from services.notify.delivery.messages.catalogue import NO_NUMBER, Message
from services.notify.delivery.rules.text_length import parts, with_gsm_punctuation

MAX_LENGTHS = {"place": 45, "customer": 30, "own_reference": 25}
"""The optional values of a message about a case, in the order shown, and their longest lengths."""
MAX_SEGMENTS = 2


def lead_sms(kind: Message, text: str, values: Mapping[str, str]) -> str:
    """Put the job before the text of an SMS about a case.

    The address is always included. The customer and the reference are each left out if they would
    make the SMS longer than `MAX_SEGMENTS` and than it already is, as a letter outside GSM-7 can.
    """
    if not kind.is_about_case:
        return text
    job = _job(values)
    shown = [job.pop("place")] if "place" in job else []
    limit = max(MAX_SEGMENTS, parts(_sms(shown, text)))
    for part in job.values():
        if parts(_sms([*shown, part], text)) <= limit:
            shown.append(part)
    return _sms(shown, text)


def lead_subject(subject: str, values: Mapping[str, str]) -> str:
    """Put the job before a subject, if the values are for the applicant firm."""
    job = _job(values) if "customer" in values else {}
    return f"{', '.join(job.values())} – {subject}" if job else subject


def _sms(job: list[str], text: str) -> str:
    if not job:
        return text
    lead = with_gsm_punctuation(", ".join(job))
    return f"{lead} {text}" if lead.endswith(".") else f"{lead}. {text}"


def _job(values: Mapping[str, str]) -> dict[str, str]:
    job = {}
    for name, longest in MAX_LENGTHS.items():
        whole = " ".join(without_invisible(values.get(name, "")).split())
        part = whole if len(whole) <= longest else f"{whole[: longest - 1].rstrip()}…"
        if whole not in {"", NO_NUMBER} and not holds_link(whole) and not holds_link(part):
            job[name] = part
    return job
