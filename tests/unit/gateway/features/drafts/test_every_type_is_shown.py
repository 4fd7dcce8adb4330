"""The wizard renders every field of every case type in each language."""

from __future__ import annotations

import pytest

from gateway.platform.texts import texts
from gateway.settings import TileService
from gateway.ui.form_answers import answer_of
from gateway.ui.form_fields import answers_from_other_steps, shown_fields
from gateway.ui.rendering import environment
from services.cases.catalogue.case_type import CaseType
from services.cases.catalogue.files import read_types
from services.cases.catalogue.form_check import condition_holds
from services.cases.contract.types.catalogue import FieldView
from services.chassis import clock
from services.chassis.i18n import LANGUAGES, Language
from tests.support.case_forms import Choose, complete, first
from tests.unit.gateway.cases import WORDS

TYPES = [CaseType(source) for source in read_types()]
FORM = environment("nb", has_sms=True).from_string(
    '{% import "contractor/macros/fields.html" as fields_of with context %}'
    "{% for each in fields %}{{ fields_of.field(each) }}{% endfor %}"
)


def _shown(kind: CaseType, language: Language, values: dict[str, object]) -> str:
    fields = [
        field
        for step in kind.view(clock.now()).steps
        for field in shown_fields(step, values, {}, None)
    ]
    return FORM.render(
        language=language,
        t=texts().bound(language),
        has_text=texts().has,
        csrf="",
        new_key=lambda: "",
        case={"case_id": "1"},
        site={
            "utility": {
                "name": "Fjordby Vann",
                "duty_phone": "+4712345678",
                "centre": None,
                "utm_zone": 32,
            }
        },
        map_tiles=TileService(),
        lookup=None,
        problem=None,
        typed=None,
        fields=fields,
    )


@pytest.mark.parametrize("language", LANGUAGES)
@pytest.mark.parametrize("kind", TYPES, ids=lambda kind: kind.definition.code)
def test_each_field_is_rendered_with_its_label(kind: CaseType, language: Language) -> None:
    page = _shown(kind, language, {})
    filled = _shown(kind, language, complete(kind))
    for name, field in kind.fields.items():
        assert f'id="f-{name}' in page
        assert f'id="f-{name}' in filled
        for column in field.columns:
            assert f'name="{name}.0.{column.name}"' in page


@pytest.mark.parametrize("choose", [first, lambda _, options: options[-1]], ids=["first", "last"])
@pytest.mark.parametrize("kind", TYPES, ids=lambda kind: kind.definition.code)
def test_a_step_gives_its_script_enough_to_agree_with_the_server(
    kind: CaseType, choose: Choose
) -> None:
    """The browser script sees only the step's own answers and `answers_from_other_steps`.

    If conditions evaluate differently on those than on the whole form, the script could hide a
    question that the server requires.
    """
    values = complete(kind, choose, more=lambda _: True)
    for step in kind.view(clock.now()).steps:
        own = {field.name: values[field.name] for field in step.fields if field.name in values}
        in_the_page = {**answers_from_other_steps(step, values), **own}
        for field in step.fields:
            for condition in (field.shown_when, field.required_when):
                assert condition_holds(condition, in_the_page) == condition_holds(
                    condition, values
                ), field.name


def test_kind_of_work_decides_the_questions_about_parties() -> None:
    rorm = next(kind for kind in TYPES if kind.definition.code == "RORM")
    parties = next(step for step in rorm.view(clock.now()).steps if step.key == "parties")
    fields = {"work_kind": "repair", "closes_public_line": False, "owner_kind": "person"}
    assert answers_from_other_steps(parties, fields) == {"work_kind": ["repair"]}


@pytest.mark.parametrize(
    ("value", "unit", "shown"), [(1987, "", "1987"), (1987, "m", 1987), (10_000, "", 10_000)]
)
def test_only_a_possible_year_is_exempt_from_number_formatting(value, unit, shown):
    view = FieldView(name="built", type="number", label=WORDS, whole=True, unit=unit)
    assert answer_of(view, value, {}).value == shown
