"""Every request normalises its free text and bounds the years of its dates."""

from __future__ import annotations

import re
from datetime import date
from typing import Annotated

from pydantic import Field

from gateway.emergency.report import EmergencyBody
from services.chassis.messages import Command, Message, OneLine, Request
from services.chassis.messages.contracts import declared_in
from services.chassis.norway import Day
from tests.architecture.checks.sources import ROOT, SERVICES
from tests.architecture.checks.typed_values import unbounded_dates, unnormalised_text
from tests.architecture.verdict import none_of

NOT_TEXT = {
    "identifiers and choices": r"""
        \w+_ids? | utility | slug | reference | cursor | seen | zone | type | kind | item | target
        | page | into | only | instead_of | version_tokens
        | assignee | default_caseworker | crew | people | source
        | incident | follows | copy_of | redacts | answers | letters | basis | professions | part
        | also | edition | shipped | upload | tag | chain | key | event | status | error | known_as
    """,
    "secrets, which must never be altered": """
        password | current | secret | token | code | attempt | proof | ticket | credential | state
        | issuer
    """,
    "files, which their own reader decodes": "content | picture | pictures | filename",
}
"""Field names that never hold free text."""
EXEMPT = {
    "Caller.address": "set by the gateway",
    "Caller.device": "set by the gateway",
    "GetLogo.name": "an identifier",
    "Property.address": "from the address register, and only echoed",
    "FindOldForm.address": "part of a URL",
    "AsBuiltBasis.firm_name": "a stored name",
    "AsBuiltBasis.number": "a stored number",
    "AsBuiltBasis.properties": "stored text",
    "Permit.revised": "stored numbers",
    "PermittedPipe.material": "a stored choice",
    "PermittedPipe.service": "a stored choice",
    "BindCaseFiles.names": "stored names",
    "DecideDisclosures.decisions": "keyed by document id",
    "DecideDisclosures.removed": "document ids",
    "PreviewFirmLetter.name": "a stored name",
    "PreviewFirmLetter.orgnr": "a stored number",
    "PrintManual.title": "stored text",
    "PrintManual.sender": "stored text",
    "PrintManual.home": "set by the gateway",
    "PrintedPart.title": "stored text",
    "PrintedChapter.title": "stored text",
    "PrintedChapter.text": "stored text",
    "ImportMeters.rows": "cells, which `read_meter` normalises or reports as written",
    "CorrectRegistration.values": "field names; the case type normalises the answers",
    "RegisterCase.values": "field names; the case type normalises the answers",
    "SupplementCase.values": "field names; the case type normalises the answers",
    "SaveForm.values": "field names; the case type normalises the answers",
    "CompareDraft.values": "field names; the case type normalises the answers",
    "PreviewLetter.facts": "field names",
    "PreviewLetterText.facts": "field names",
    "StageLegacyCases.columns": "cells of an import file",
    "StageLegacyCases.rows": "cells of an import file",
    "ExplainLegacyWord.written": "must equal a stored cell",
    "ExplainLegacyWord.means": "a code",
    "ConfigureZone.email": "configuration",
    "ConfigureZone.phone": "configuration",
    "TwoFactorPolicy.why": "configuration",
    "UtilityView.name": "configuration",
    "UtilityView.short_name": "configuration",
    "UtilityView.logo": "configuration",
    "UtilityView.logo_text": "configuration",
    "UtilityView.version": "computed",
    "MendLegacyRow.number": "must equal a stored cell",
    "HideImportedTexts.numbers": "must equal a stored cell",
    "AcknowledgeIncident.phone": "from the telephone provider",
    "AcknowledgeByText.phone": "from the telephone provider",
    "EndSubscriptionsByText.phone": "from the telephone provider",
    "RecordSmsBlock.phone": "from the telephone provider",
    "HearIncident.phone": "from the telephone provider",
    "PassOnIncident.phone": "from the telephone provider",
}
NOT_TYPED_DATES = {
    "AcknowledgeByText.at": "from the lifeline's clock",
    "AcknowledgeIncident.at": "from the lifeline's clock",
    "Taken.at": "from the lifeline's clock",
    "ReportEmergency.paged_by_lifeline": "from the lifeline's clock",
    "EmergencyReport.reported_at": "from the gateway's clock",
    "EmergencyReport.written_at": "from the gateway's clock",
    "RemoveRotation.begins_on": "must equal a stored value",
    "TwoFactorPolicy.since": "configuration",
}


def requests(kind: type[Request]) -> list[type[Message]]:  # type: ignore[type-arg]  # of any reply
    contracts = (f"services.{service}.contract.operations" for service in SERVICES)
    return [EmergencyBody, *(each for name in contracts for each in declared_in(name, kind))]


def test_free_text_is_normalised() -> None:
    not_text = re.compile("|".join(NOT_TEXT.values()), re.VERBOSE)
    found = unnormalised_text(requests(Request))
    none_of(
        f"{field}: annotate it with `OneLine`, `Lines` or `Markdown`"
        for field in sorted(found - EXEMPT.keys())
        if not not_text.fullmatch(field.partition(".")[2])
    )
    none_of(f"{field}: needs no exemption" for field in EXEMPT.keys() - found)


def test_stored_dates_have_a_bounded_year() -> None:
    found = unbounded_dates(requests(Command))
    none_of(f"{field}: use `Day` or `Instant`" for field in sorted(found - NOT_TYPED_DATES.keys()))
    none_of(f"{field}: needs no exemption" for field in NOT_TYPED_DATES.keys() - found)


def test_planted_fields_are_found() -> None:
    class Inner(Message):
        notes: list[str]
        until: date | None

    class Planted(Message):
        name: Annotated[str, Field(max_length=9), OneLine] | None
        reason: str = Field(max_length=9)
        day: Day
        inner: Inner

    assert unnormalised_text([Planted]) == {"Planted.reason", "Inner.notes"}
    assert unbounded_dates([Planted]) == {"Inner.until"}


def test_no_field_truncates_pasted_text() -> None:
    none_of(
        f"{template.relative_to(ROOT)}: use `data-limit` instead of `maxlength`"
        for template in (ROOT / "gateway").rglob("*.html")
        for tag in re.findall(r"<(?:input|textarea)\b[^>]*", template.read_text(encoding="utf-8"))
        if " maxlength=" in tag
    )
