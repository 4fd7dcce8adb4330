"""The error summary of a rejected form names each invalid field by its label."""

from __future__ import annotations

import re

import pytest
from httpx import AsyncClient

from gateway.ui.summaries import with_field_labels
from services.identity.contract.operations.trades import ListTrades
from services.identity.contract.types.trades import Trades
from tests.support.markup import compact
from tests.unit.gateway.bus import Bus

pytestmark = pytest.mark.anyio
_LINK = re.compile(r'<li><a href="#([\w-]+)">(.*?)</a></li>')


async def test_an_empty_form_names_every_field_to_fill_in(client: AsyncClient, bus: Bus) -> None:
    bus.answer(ListTrades, Trades(professions=[], qualifications=[]))
    page = (await client.post("/registrer", data={"orgnr": "", "firm.phone": "12"})).text
    fields = dict(_LINK.findall(compact(page)))
    assert fields["f-orgnr"] == "Organisasjonsnummer: Dette må fylles ut."
    assert fields["f-firm-phone"] == "Telefon: Skriv et gyldig telefonnummer."
    assert fields["f-firm-emails-post"].endswith(": Dette må fylles ut.")
    assert fields["f-professions"] == "Fagområder: Velg minst ett fagområde."
    assert all(": " in words for words in fields.values())


async def test_an_emergency_says_that_its_severity_is_missing(client: AsyncClient) -> None:
    page = (await client.post("/akutt", data={"description": "Vann i gaten"})).text
    fields = dict(_LINK.findall(compact(page)))
    assert fields["f-severity"].endswith(": Dette må fylles ut.")


def test_labels_omit_markup_and_the_optional_marker() -> None:
    page = (
        '<a href="#f-a" data-nameless>Feil.</a><a href="#f-b" data-nameless>Feil.</a>'
        '<label for="f-a"><b>Navn &amp; sted</b> <span class="optional">(valgfritt)</span></label>'
    )
    assert with_field_labels(page).startswith(
        '<a href="#f-a">Navn &amp; sted: Feil.</a><a href="#f-b">Feil.</a>'
    )
