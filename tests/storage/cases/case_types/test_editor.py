"""The form editor's pages, from the rendered form to the stored draft and published version."""

from __future__ import annotations

from typing import Any

import pytest

from gateway.features.case_types.editor.content import Part, fields_of
from gateway.features.case_types.editor.review import address
from services.cases.contract.operations.catalogue import GetCaseType
from services.cases.contract.operations.type_drafts import GetTypeDraft
from tests.storage.cases.case_types.editor import Editor
from tests.storage.cases.driver import Driver
from tests.storage.cases.people import ADMINISTRATOR, BERGEN

pytestmark = [pytest.mark.slow, pytest.mark.anyio]
CODE = "REGNBED"
OUTLINE = address(CODE)
NEW_QUESTION = address(CODE, "/sporsmal", steg="details")
GROUND = address(CODE, "/sporsmal", felt="q_grunn")


def content(driver: Driver, code: str = CODE) -> Part:
    return driver.request(GetTypeDraft(code=code), ADMINISTRATOR).content


def fields(driver: Driver, code: str = CODE) -> dict[str, Part]:
    return {field["name"]: field for field in fields_of(content(driver, code))}


@pytest.fixture
async def garden(editor: Editor) -> Editor:
    """The editor with a new type, whose second question depends on the first."""
    about = {"t.title.nb": "Melding om regnbed", "t.summary.nb": "Før dere bygger."}
    await editor.save("/katalog/ny", {**about, "t.professions": ["rorlegger"]})
    ground = {"q.label.nb": "Grunn", "q.type": "choice", "q.new_choices": "Leire\r\nSand\r\nFjell"}
    await editor.save(NEW_QUESTION, ground)
    depth = {"q.label.nb": "Dybde på leira", "q.type": "number", "q.minimum": "0", "q.unit": "m"}
    await editor.save(NEW_QUESTION, {**depth, "q.shown": "when", "q.shown_when.q_grunn": "leire"})
    return editor


async def test_bokmal_is_enough_and_the_gaps_stay_listed(garden: Editor, driver: Driver) -> None:
    await garden.save(address(CODE, "/publiser"))
    view = driver.request(GetCaseType(utility=BERGEN, code=CODE))
    depth = view.steps[1].fields[1]
    assert depth.label == dict.fromkeys(("nb", "nn", "en"), "Dybde på leira")
    assert (depth.help, depth.minimum, depth.shown_when) == (None, 0, {"q_grunn": ["leire"]})
    assert "Dybde på leira</a>: nynorsk, engelsk" in await garden.text(OUTLINE)
    assert "Utkast som ikke er publisert" not in await garden.text("/katalog")


async def test_names_survive_new_labels(garden: Editor, driver: Driver) -> None:
    await garden.save(address(CODE, "/publiser"))
    await garden.save(GROUND, {"q.label.nb": "Masser", "q.item.leire.nb": "Leirjord"})
    await garden.save(NEW_QUESTION, {"q.label.nb": "Grunn"})
    now = fields(driver)
    assert now["q_grunn"]["label"] == {"nb": "Masser"}
    assert now["q_grunn"]["choices"][0] == {"value": "leire", "label": {"nb": "Leirjord"}}
    assert now["q_grunn_2"]["type"] == "text"


@pytest.mark.parametrize(
    ("changes", "control", "message"),
    [
        ({"q.label.nb": " "}, "q-label-nb", "Dette må fylles ut"),
        ({"q.label.nb": "x" * 301}, "q-label-nb", "høyst 300 tegn"),
        ({"q.help.en": "Help"}, "q-help-nb", "på bokmål også"),
        ({"q.type": "choices"}, "q-new_choices", "minst én linje"),
        ({"q.type": "properties"}, "q-type", "Velg et av alternativene"),
        ({"q.type": "number", "q.minimum": "5", "q.maximum": "1,5"}, "q-maximum", "større enn"),
        ({"q.max_length": "mange"}, "q-max_length", "Skriv et tall"),
        ({"q.shown": "when"}, "q-shown", "minst ett svar"),
        (
            {"q.shown": "when", "q.shown_when.q_grunn": "sand", "q.step": "property"},
            "q-step",
            "må stå etter det",
        ),
    ],
)
async def test_errors_are_shown_at_the_control(
    garden: Editor, driver: Driver, changes: dict[str, Any], control: str, message: str
) -> None:
    before, typed = (
        content(driver),
        {"q.label.nb": "<b>Areal</b>", "q.label.nn": "Flate", **changes},
    )
    refused = await (await garden.form(NEW_QUESTION)).post(typed)
    assert refused.status_code == 422
    assert message in refused.text.split(f'id="f-{control}-wrong"')[1].partition("</p>")[0]
    assert "<b>Areal" not in refused.text
    assert garden.form_in(refused, "/sporsmal").values["q.label.nn"] == ["Flate"]
    assert content(driver) == before


async def test_a_question_cannot_pass_the_one_it_depends_on(garden: Editor, driver: Driver) -> None:
    moves = await garden.form(OUTLINE, "/flytt")
    refused = await moves.post(go="down:field.q_grunn")
    assert "«Dybde på leira» avhenger av svaret på «Grunn»" in refused.text
    assert 'id="f-field-q_grunn-wrong"' in refused.text
    assert (await moves.post(go="up:field.q_grunn")).status_code == 303
    assert content(driver)["steps"][0]["fields"][-1]["name"] == "q_grunn"
    assert (await moves.post(go="up:step.details")).status_code == 422


async def test_removal_explains_what_depends_on_the_question(
    editor: Editor, driver: Driver
) -> None:
    page = address("RORM", fjern="field.planned_end")
    assert "Kontrollen «Arbeidet kan ikke være ferdig før" in await editor.text(page)
    page = address("RORM", fjern="field.closes_public_line")
    assert "«Hva må stenges, når og hvor lenge?» vises alltid." in await editor.text(page)
    await (await editor.form(page, "/fjern")).post()
    draft = driver.request(GetTypeDraft(code="RORM"), ADMINISTRATOR)
    assert "closes_public_line" not in fields(driver, "RORM")
    assert "shown_when" not in fields(driver, "RORM")["closure_description"]
    assert ("orders_first" in draft.content["work"], draft.faults) == (False, [])


async def test_the_property_question_stays(garden: Editor) -> None:
    page = address(CODE, fjern="step.property")
    assert "«Eiendom» kan ikke fjernes" in await garden.text(page)
    assert (await (await garden.form(page, "/fjern")).post()).status_code == 422
    form = await garden.form(address(CODE, "/sporsmal", felt="properties"))
    assert "Det avgjør hvem som får saken" in (await form.post({"q.required": "no"})).text


async def test_choices_are_moved_and_removed(garden: Editor, driver: Driver) -> None:
    await garden.save(GROUND, go="up:fjell")
    await garden.save(GROUND, go="remove:sand")
    requested = (await garden.save(GROUND, go="remove:leire")).headers["location"]
    assert [each["value"] for each in fields(driver)["q_grunn"]["choices"]] == ["leire", "fjell"]
    assert "«Dybde på leira» vises alltid." in await garden.text(requested)
    refused = await (await garden.form(GROUND)).post({"q.type": "text"})
    assert "fordi «Dybde på leira» avhenger" in refused.text
    await garden.save(requested, go="confirm:leire")
    assert "shown_when" not in fields(driver)["q_dybde_pa_leira"]
    assert "Dette er det siste" in (await (await garden.form(GROUND)).post(go="remove:fjell")).text


async def test_a_table_gets_columns_of_any_simple_type(garden: Editor, driver: Driver) -> None:
    table = {"q.label.nb": "Planter", "q.type": "rows", "q.new_columns": "Art\nAntall"}
    await garden.save(NEW_QUESTION, table)
    opened = await garden.save(address(CODE, "/sporsmal", felt="q_planter"), go="open:q_antall")
    await garden.save(opened.headers["location"], {"q.type": "number", "q.whole": "yes"})
    number = {"name": "q_antall", "type": "number", "label": {"nb": "Antall"}, "whole": True}
    assert fields(driver)["q_planter"]["columns"][1] == number


async def test_a_block_brings_its_rules_and_can_be_adjusted(garden: Editor, driver: Driver) -> None:
    page = address(CODE, "/fellesdeler", steg="details")
    await garden.save(page, {"block": "dates", "b.dates": ["planned_start", "planned_end"]})
    await garden.save(page, {"block": "owner", "b.owner": "owner_orgnr"})
    assert list(fields(driver))[-4:] == [
        "planned_start",
        "planned_end",
        "owner_kind",
        "owner_orgnr",
    ]
    assert [rule["kind"] for rule in content(driver)["rules"]] == ["order"]
    start = address(CODE, "/sporsmal", felt="planned_start")
    await garden.save(start, {"q.label.nb": "Gravestart"})
    assert fields(driver)["planned_start"]["label"]["nb"] == "Gravestart"
    assert fields(driver, "RORM")["planned_start"]["label"]["nb"] == "Ønsket oppstart"
    number = await garden.form(address(CODE, "/sporsmal", felt="owner_orgnr"))
    assert "beholder typen svar" in (await number.post({"q.type": "number"})).text
    await garden.save(start, go="restore")
    assert fields(driver)["planned_start"]["label"]["nb"] == "Ønsket oppstart"


async def test_colleagues_conflict_only_on_the_same_question(
    garden: Editor, driver: Driver
) -> None:
    mine, step = (
        await garden.form(GROUND),
        await garden.form(address(CODE, "/steg", steg="details")),
    )
    review = await garden.form(address(CODE, "/publiser"))
    await garden.save(GROUND, {"q.label.nb": "Kollegaens tekst"})
    assert (await step.post({"s.title.nb": "Bedet"})).status_code == 303
    conflict = await mine.post({"q.label.nb": "Min tekst"})
    assert conflict.status_code == 409
    assert "Kollegaens tekst" in conflict.text.split('id="f-q-label-nb-now"')[1][:100]
    await garden.form_in(conflict, "/sporsmal").post()
    assert fields(driver)["q_grunn"]["label"] == {"nb": "Min tekst"}
    assert content(driver)["steps"][1]["title"]["nb"] == "Bedet"
    assert (await review.post()).status_code == 409


async def test_input_survives_when_a_colleague_removes_the_question(
    garden: Editor, driver: Driver
) -> None:
    mine = await garden.form(address(CODE, "/sporsmal", felt="q_dybde_pa_leira"))
    await (await garden.form(address(CODE, fjern="field.q_dybde_pa_leira"), "/fjern")).post()
    conflict = await mine.post({"q.label.nb": "Tykkelse"})
    assert conflict.status_code == 409
    await garden.form_in(conflict, "/sporsmal").post()
    assert fields(driver)["q_tykkelse"]["unit"] == "m"


async def test_the_preview_checks_answers_and_conditions(garden: Editor) -> None:
    preview = await garden.form(OUTLINE, "/prov")
    place = {f"properties.0.{key}": "1" for key in ("gnr", "bnr")} | {
        "properties.0.kommunenr": "4601"
    }
    clay = await preview.post({**place, "q_grunn": "leire", "q_dybde_pa_leira": "-1"}, go="check")
    assert 'id="f-q_dybde_pa_leira-wrong"' in clay.text
    assert "data-hidden" not in clay.text
    sand = await preview.post({**place, "q_grunn": "sand"}, go="check")
    assert "Svarene er gyldige." in sand.text
    assert "data-hidden" in sand.text
    assert 'name="properties.1.gnr"' in (await preview.post(go="add:properties")).text


async def test_the_review_describes_changes_and_counts_drafts(
    editor: Editor, driver: Driver
) -> None:
    driver.draft()
    review = address("RORM", "/publiser")
    assert "Ingen forskjell" in await editor.text(review)
    await editor.save(address("RORM", "/sporsmal", felt="description"), {"q.label.nb": "Jobben"})
    assert "Det kan sendes inn som det er." in await editor.text(review)
    await editor.save(
        address("RORM", "/om"), {"t.deadline": "7", "t.deadline_unit": "working_days"}
    )
    await editor.save(address("RORM", "/steg"), {"s.title.nb": "Til slutt"})
    page = await editor.text(review)
    for expected in (
        "Jobben</span>: Annen ledetekst",
        "Beskrivelse av arbeidet",
        "7 arbeidsdager",
        "Til slutt</span>: Nytt steg",
        "Ett utkast hos foretakene må flyttes",
    ):
        assert expected in page


async def test_a_copy_reports_a_one_page_form_that_no_longer_fits(
    editor: Editor, driver: Driver
) -> None:
    await editor.save("/katalog/ny?fra=VMAL", {"t.title.nb": "Hagemåler"})
    copy, original = content(driver, "HAGEMALER"), content(driver, "VMAL")
    assert {key for key in original if copy.get(key) != original[key]} == {
        "code",
        "title",
        "old_names",
    }
    step = copy["steps"][-1]["key"]
    await editor.save(
        address("HAGEMALER", "/sporsmal", steg=step), {"q.label.nb": "Trasé", "q.type": "line"}
    )
    review = address("HAGEMALER", "/publiser")
    assert "«Trasé» passer ikke på én side" in await editor.text(review)
    await editor.save(address("HAGEMALER", "/innstilling", avsnitt="quick"), go="remove")
    await editor.save(review)
    assert driver.request(GetCaseType(utility=BERGEN, code="HAGEMALER")).quick is None


async def test_a_client_of_the_utilitys_own_kind_is_a_person(
    editor: Editor, driver: Driver
) -> None:
    page = address("RORM", "/sporsmal", felt="owner_kind")
    await editor.save(page, {"q.new_choices": "Et sameie"})
    await editor.save(address("RORM", "/publiser"))
    client = driver.submitted(owner_kind="et_sameie").client
    assert client is not None
    assert client.kind == "person"


async def test_a_shared_text_stays_a_text_after_its_length_has_changed(garden):
    page = address(CODE, "/sporsmal", felt="place_description")
    await garden.save(page, {"q.type": "text", "q.max_length": "200"})
    refused = await (await garden.form(page)).post({"q.type": "number"})
    assert "beholder typen svar" in refused.text
