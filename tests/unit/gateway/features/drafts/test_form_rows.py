"""Repeating groups in posted forms: filled, empty, added and removed rows."""

from __future__ import annotations

from starlette.datastructures import FormData

from gateway.platform.problem import problem_of
from gateway.platform.rpc import RemoteRefusal
from gateway.ui.form_fields import group_rows, read_step, shown_fields
from gateway.ui.forms import PostedForm
from services.cases.contract.types.catalogue import FieldView, StepView
from services.chassis.messages import FieldError

SAYS = {"nb": "Noe", "nn": "Noko", "en": "Something"}
PIPES = FieldView(
    name="pipes",
    type="rows",
    label=SAYS,
    most=2,
    columns=[
        FieldView(name="service", type="choice", label=SAYS, required=True),
        FieldView(name="length", type="number", label=SAYS),
        FieldView(name="is_new", type="yes_no", label=SAYS),
    ],
)
STEP = StepView(key="work", title=SAYS, fields=[PIPES])


def _posted(**values: str) -> PostedForm:
    return PostedForm(FormData({name.replace("__", "."): value for name, value in values.items()}))


def test_empty_rows_and_cells_are_dropped() -> None:
    form = _posted(
        pipes__0__service="water",
        pipes__0__length="",
        pipes__1__service="",
        pipes__1__length="",
        pipes__2__service="foul",
        pipes__2__length=" 3,5 ",
    )
    assert read_step(form, STEP) == {
        "pipes": [{"service": "water"}, {"service": "foul", "length": "3,5"}]
    }
    assert len(group_rows(form, PIPES)) == 3, "one over the most is read, so that it is refused"


def test_page_shows_the_saved_rows_or_one_empty_row() -> None:
    saved = {"pipes": [{"service": "water", "length": 3.5, "is_new": False}]}
    shown = shown_fields(STEP, saved, {}, None)[0]
    assert shown.value == [{"service": "water", "length": "3,5", "is_new": "no"}]
    assert shown_fields(STEP, {}, {}, None)[0].value == [
        {"service": "", "length": "", "is_new": ""}
    ]


def test_error_is_shown_in_its_cell_with_the_case_types_message() -> None:
    refusal = RemoteRefusal(
        "FormIncomplete",
        "invalid",
        errors=[
            FieldError(field="pipes.1.length", code="too_high", facts={"maximum": 9}),
            FieldError(field="pipes", code="rule_sum", facts={"says": SAYS}),
        ],
    )
    problem = problem_of(refusal, "nn", "t")
    shown = shown_fields(STEP, {}, {}, problem)[0]
    assert set(shown.row_errors) == {"1.length"}
    assert shown.error == "Noko"
