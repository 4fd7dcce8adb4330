"""Corrections requested by a deficiency letter are entered in the form's own field types."""

from __future__ import annotations

from typing import Any

import pytest
from httpx import AsyncClient

from gateway.features.cases.corrections import Corrections
from gateway.platform.rpc import RemoteRefusal
from services.cases.contract.operations.deficiencies import SupplementCase
from services.cases.contract.types.catalogue import CaseTypeView, Choice, FieldView, StepView
from services.chassis import clock
from services.documents.contract.operations import StartUpload
from tests.unit.gateway.bus import Bus
from tests.unit.gateway.cases import WORDS, show_case
from tests.unit.gateway.people import KARI, by_cookie

pytestmark = pytest.mark.anyio
SERVICES = [Choice(value=each, label={**WORDS, "nb": each}) for each in ("water", "foul")]
FIELDS = [
    FieldView(name="where", type="properties", label=WORDS),
    FieldView(name="services", type="choices", label=WORDS, choices=SERVICES),
    FieldView(name="plan", type="attachment", label=WORDS),
]
OLD = {"kommunenr": "4601", "gnr": 164, "bnr": 110, "address": "Storgata 5"}
RIGHT = {"kommunenr": "4601", "gnr": "35", "bnr": "71"}


def _item(number: int, target: str) -> dict[str, Any]:
    return {"item_id": f"i{number}", "number": number, "code": "correct_field", "state": "open",
            "text": "Rett dette", "target": target}  # fmt: skip


@pytest.fixture
def asked(bus: Bus) -> Bus:
    """Stub a deficiency letter with one item per field and one general item."""
    bus.open_session("kari", KARI)
    items = [_item(1, "where"), _item(2, "services"), _item(3, "plan"), _item(4, "")]
    letter = {"number": 1, "severity": "minor", "sent_at": clock.now(), "due_at": clock.now()}
    view = show_case(
        bus,
        fields=FIELDS,
        type="ASKED",
        status="information_requested",
        waiting_on="firm",
        values={"where": [OLD], "services": ["water"]},
        deficiencies=[{**letter, "items": items}],
        actions=[{"name": "supplement", "enabled": True}],
    )
    bus.answer(SupplementCase, view)
    return bus


async def test_property_and_multiple_choice_items_use_their_own_fields(
    client: AsyncClient, asked: Bus
) -> None:
    headers = by_cookie("kari")
    page = (await client.get("/saker/case-1", headers=headers)).text
    assert 'name="answers.i1.value.0.gnr"' in page
    assert 'type="checkbox" name="answers.i2.value" value="foul"' in page
    assert "answers.i3.value" not in page, "files have a box of their own"
    typed = {f"answers.i1.value.0.{part}": value for part, value in RIGHT.items()}
    typed["answers.i2.value"] = "foul"
    more = await client.post(
        "/saker/case-1/svar", data={**typed, "go": "add:answers.i1.value"}, headers=headers
    )
    assert 'name="answers.i1.value.1.gnr"' in more.text, "without scripts a button sends nothing"
    assert asked.of(SupplementCase) == []
    assert (await client.post("/saker/case-1/svar", data=typed, headers=headers)).status_code == 303
    (sent,) = asked.of(SupplementCase)
    assert [answer.value for answer in sent.request.answers] == [[RIGHT], ["foul"]]


async def test_empty_answer_links_to_the_first_item(client: AsyncClient, asked: Bus) -> None:
    empty = await client.post("/saker/case-1/svar", data={}, headers=by_cookie("kari"))
    assert (empty.status_code, asked.of(SupplementCase)) == (422, [])
    assert "Svar på punktet, eller skriv hvorfor dere ikke kan." in empty.text
    assert 'href="#f-answers-i1-text"' in empty.text


async def test_answer_is_not_sent_if_an_upload_is_refused(client: AsyncClient, asked: Bus) -> None:
    asked.answer(StartUpload, RemoteRefusal("FileTypeNotAllowed", "invalid"))
    files = [("answers.i1.files", (name, b"MZ")) for name in ("kart.exe", "plan.exe")]
    typed = {"answers.i1.text": "Se vedleggene."}
    refused = await client.post(
        "/saker/case-1/svar", data=typed, files=files, headers=by_cookie("kari")
    )
    assert (refused.status_code, asked.of(SupplementCase)) == (422, [])
    assert len(asked.of(StartUpload)) == 2, "one that is refused keeps no other back"
    assert "plan.exe ble ikke tatt med." in refused.text


async def test_a_file_alone_is_an_answer(client: AsyncClient, asked: Bus) -> None:
    typed = {"answers.i3.documents": "document-1"}
    await client.post("/saker/case-1/svar", data=typed, headers=by_cookie("kari"))
    (sent,) = asked.of(SupplementCase)
    assert [(each.item_id, each.document_ids) for each in sent.request.answers] == [
        ("i3", ["document-1"])
    ]


def test_a_reply_can_change_only_visible_answers_that_the_firm_typed(bus):
    fields = [
        *FIELDS,
        FieldView(name="from_map", type="yes_no", label=WORDS, touches="source"),
        FieldView(name="hidden", type="text", label=WORDS, shown_when={"services": ["foul"]}),
    ]
    letter = {"number": 1, "severity": "minor", "sent_at": clock.now(), "due_at": clock.now()}
    case = show_case(
        bus, deficiencies=[letter | {"items": [_item(1, "where"), _item(2, "from_map")]}]
    )
    form = CaseTypeView.model_construct(steps=[StepView(key="form", title=WORDS, fields=fields)])
    corrections = Corrections(case, form)
    assert [each.name for each in corrections.choices] == ["services"]
    for name in ("plan", "services"):
        corrections.add_other(name)
    assert (list(corrections.fields), corrections.other_values) == (["i1", "other-services"], {})


@pytest.mark.parametrize(
    ("form", "answered"),
    [
        ({"no_item": "yes", "text": "Kommer"}, []),
        ({"items": "i2", "answers.i2.value": "foul"}, ["i2"]),
    ],
)
async def test_a_paper_reply_may_answer_no_item_or_only_correct_a_value(
    as_staff, asked, form, answered
):
    received = {"received_on": str(clock.today()), "has_items": "1"}
    await as_staff.post("/saker/case-1/fra-sokeren/supplement", data=received | form)
    assert [each.item_id for each in asked.of(SupplementCase)[0].request.answers] == answered
