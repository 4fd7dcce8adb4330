"""A correction starts from the present answer, and both sides see what it changed."""

from __future__ import annotations

from typing import Any

import pytest
from httpx import AsyncClient, Response
from lxml import html

from services.cases.contract.operations.deficiencies import GetSubmissions, SupplementCase
from services.cases.contract.types.catalogue import FieldView
from services.cases.contract.types.deficiencies import Submissions
from services.chassis import clock
from tests.unit.gateway.bus import Bus
from tests.unit.gateway.cases import WORDS, show_case
from tests.unit.gateway.features.cases.test_corrections import OLD, SERVICES
from tests.unit.gateway.people import KARI, by_cookie

pytestmark = pytest.mark.anyio
Posted = dict[str, list[str]]
COLUMNS = [
    FieldView(name="use", type="choice", label=WORDS, choices=SERVICES),
    FieldView(name="size", type="number", label=WORDS),
]
WATER, FOUL = {"use": "water", "size": 32.0}, {"use": "foul", "size": 110.0}
CORNERS = [{"lat": 60.39, "lon": 5.32}, {"lat": 60.3901, "lon": 5.3202}, {"lat": 60.4, "lon": 5.0}]
ANSWERS: dict[Any, Any] = {
    "rows": [WATER],
    "properties": [{**OLD, **CORNERS[0], "fnr": 0, "snr": 2}, OLD],
    "choices": ["foul", "water"],
    "choice": "foul",
    "line": [CORNERS[:2], CORNERS[1:]],
    "area": [CORNERS],
    "yes_no": False,
    "number": 0.0,
    "date": "2026-12-01",
    "text": '<b>"Áile"',
    "long_text": "To\nlinjer",
    "mobile": "+4790000001",
}
"""An answer for each kind of field, which is also the field's name."""
FIELDS = [
    FieldView(name=kind, type=kind, label=WORDS, choices=SERVICES, columns=COLUMNS)
    for kind in (*ANSWERS, "attachment")
]
SEWER = {"answers.i1.value.1.use": ["foul"], "answers.i1.value.1.size": ["110"]}


def ask(bus: Bus, *targets: str, values: dict[str, Any] = ANSWERS, **item: Any) -> None:
    """Stub a case whose open letter has an item for each target."""
    bus.open_session("kari", KARI)
    common = {"code": "correct_field", "state": "open", "text": "Rett dette", **item}
    items = [
        {**common, "item_id": f"i{number}", "number": number, "target": target}
        for number, target in enumerate(targets, 1)
    ]
    letter = {"number": 1, "severity": "minor", "sent_at": clock.now(), "due_at": clock.now()}
    view = show_case(
        bus,
        fields=FIELDS,
        type="PREFILLED",
        status="information_requested",
        values=values,
        deficiencies=[{**letter, "items": items}],
        actions=[{"name": "supplement", "enabled": True}],
    )
    bus.answer(SupplementCase, view)


def form_of(page: Response) -> Posted:
    """Return what a browser posts for the untouched reply form."""
    (form,) = html.fromstring(page.text).xpath("//form[contains(@action, '/svar')]")
    posted: Posted = {}
    for name, value in form.form_values():
        if name.startswith("answers.") and "__" not in name:
            posted.setdefault(name, []).append((value or "").replace("\n", "\r\n"))
    return posted


async def opened(client: AsyncClient) -> Posted:
    return form_of(await client.get("/saker/case-1", headers=by_cookie("kari")))


async def send(client: AsyncClient, posted: Posted) -> Response:
    return await client.post("/saker/case-1/svar", data=posted, headers=by_cookie("kari"))


def sent(bus: Bus) -> list[Any]:
    return [answer.value for each in bus.of(SupplementCase) for answer in each.request.answers]


async def test_added_row_retains_the_present_rows(client: AsyncClient, bus: Bus) -> None:
    ask(bus, "rows", "choices")
    longer = await send(client, await opened(client) | {"go": ["add:answers.i1.value"]})
    await send(client, form_of(longer) | SEWER)
    assert sent(bus) == [[{"use": "water", "size": "32"}, {"use": "foul", "size": "110"}]]


@pytest.mark.parametrize("kind", ANSWERS)
async def test_untouched_field_is_no_correction(client: AsyncClient, bus: Bus, kind: str) -> None:
    ask(bus, kind)
    posted = await opened(client)
    assert any(any(values) for name, values in posted.items() if ".value" in name)
    assert (await send(client, posted)).status_code == 422
    ask(bus, kind, values={})  # it must not restore an answer that has changed since, either
    await send(client, posted | {"answers.i1.text": ["Det stemmer"]})
    assert sent(bus) == [None]


async def test_absent_answers_start_empty(client: AsyncClient, bus: Bus) -> None:
    ask(bus, *ANSWERS, values={})
    await send(client, await opened(client) | SEWER)
    assert sent(bus) == [[{"use": "foul", "size": "110"}]]


async def test_colleagues_change_is_shown_before_it_is_replaced(
    client: AsyncClient, bus: Bus
) -> None:
    ask(bus, "rows")
    posted = await opened(client) | SEWER
    ask(bus, "rows", values={"rows": [WATER, WATER]}, state="answered", answered_at=clock.now())
    refused = await send(client, posted)
    assert "endret etter at du åpnet siden" in refused.text
    assert sent(bus) == []
    assert (await send(client, form_of(refused))).status_code == 303


async def test_emptied_field_is_refused_and_restored(client: AsyncClient, bus: Bus) -> None:
    ask(bus, "choices")
    emptied = {"answers.i1.value": [], "answers.i1.text": ["Ingen"]}
    refused = await send(client, await opened(client) | emptied)
    assert "kan ikke tømmes" in refused.text
    assert (sent(bus), form_of(refused)["answers.i1.value"]) == ([], ["water", "foul"])


async def test_two_items_about_one_field_share_it(client: AsyncClient, bus: Bus) -> None:
    ask(bus, "rows", "rows")
    posted = await opened(client)
    assert [name for name in posted if name.endswith(".size")] == ["answers.i1.value.0.size"]


@pytest.mark.parametrize(
    ("code", "effect"), [("replace_document", "erstatter"), ("other", "i tillegg")]
)
async def test_item_says_what_new_files_do(
    client: AsyncClient, bus: Bus, code: str, effect: str
) -> None:
    ask(bus, "attachment", values={"attachment": ["file-1"]}, code=code)
    page = await client.get("/saker/case-1", headers=by_cookie("kari"))
    assert effect in html.fromstring(page.text).get_element_by_id("punkt-1").text_content()


async def test_both_sides_see_before_and_after(
    client: AsyncClient, staff_client: AsyncClient, bus: Bus
) -> None:
    ask(bus, "rows", "line", state="answered", answered_at=clock.now())
    staff = {"audience": "operator", "firm_id": "", "roles": frozenset({"caseworker"})}
    bus.open_session("signe", KARI.model_copy(update=staff), "operator")
    version = {
        "version": 2,
        "at": clock.now(),
        "by": {"person_id": "kari", "name": "Kari"},
        "items": [1, 2],
        "changes": [
            {"field": "rows", "step": "form", "before": [WATER], "after": [FOUL]},
            {"field": "line", "step": "form", "before": [CORNERS[:2]], "after": [CORNERS[1:]]},
            {"field": "text", "step": "form", "before": "<b>Falt bort"},
        ],
        "files": [{"document_id": "file-1", "field": "attachment", "change": "removed"}],
    }
    bus.answer(GetSubmissions, Submissions.model_validate({"items": [version]}))
    for portal, headers in (
        (client, by_cookie("kari")),
        (staff_client, by_cookie("signe")),
    ):
        page = html.fromstring((await portal.get("/saker/case-1", headers=headers)).text)
        pipes, route = (page.get_element_by_id(f"punkt-{number}") for number in (1, 2))
        before, after = (each.text_content() for each in pipes.xpath(".//dd"))
        assert ("water" in before, "water" in after, "foul" in after) == (True, False, True)
        assert len(set(route.xpath(".//polyline/@points"))) == 2
        assert "<b>Falt bort" in route.text_content()
        assert "Erstattet eller fjernet" in route.text_content()
