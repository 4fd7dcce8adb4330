"""Builds the pydantic model that validates a form's answers, with one value type per field type."""

from __future__ import annotations

from collections.abc import Callable
from datetime import date
from typing import Annotated, Any, Literal

from pydantic import (
    AfterValidator,
    BaseModel,
    BeforeValidator,
    ConfigDict,
    StringConstraints,
    create_model,
)
from pydantic import Field as Limits
from pydantic_core import PydanticCustomError

from services.cases.catalogue.definition import CaseTypeDefinition
from services.cases.catalogue.drawings import MIN_AREA_VERTICES, MIN_LINE_VERTICES, drawing
from services.cases.catalogue.form_check import EMPTY
from services.cases.contract.types.catalogue import MOST_FILES, FieldView
from services.cases.contract.types.enums import FieldType
from services.chassis.messages import Lines, OneLine, ValidEmail
from services.chassis.norway import (
    AmbiguousNumber,
    Mobile,
    Orgnr,
    PossibleYear,
    Property,
    parse_number,
)
from services.chassis.text import clean_line

MAX_ITEMS = 20
"""Default maximum number of properties or rows in one field."""
CONFIGURATION = ConfigDict(extra="forbid", hide_input_in_errors=True, str_strip_whitespace=True)
CASE_NUMBER = "^[A-Z]{2,10}-[0-9]{4}-[0-9]{6}$"
"""Format of portal case numbers, such as `VA-2026-000123`.

That the case exists is checked elsewhere.
"""
SUPERSCRIPTS = str.maketrans("²³", "23")
YES_NO = {"yes": True, "true": True, "no": False, "false": False}


def form_model(definition: CaseTypeDefinition) -> type[BaseModel]:
    """Build a form's model, which rejects unknown fields.

    All fields are optional, because whether one is required depends on the other answers.
    """
    fields: dict[str, Any] = {
        field.name: (_value_type(field) | None, None) for field in definition.fields()
    }
    return create_model(f"Form{definition.version}", __config__=CONFIGURATION, **fields)


def _without_unit(written: str, unit: str) -> str:
    """Strip the field's unit from input such as «4,5 m» or «Ø32 mm», accepting m2 for m²."""
    text_value, own = (
        text.strip().rstrip(".").lower().translate(SUPERSCRIPTS) for text in (written, unit)
    )
    return text_value.lstrip("ø⌀∅" if own == "mm" else "").removesuffix(own)


def _number(value: Any, unit: str) -> Any:
    """Parse a number typed with a decimal comma or point and, optionally, the field's unit."""
    if isinstance(value, bool):
        raise PydanticCustomError("number_invalid", "Not a number")
    if isinstance(value, str):
        try:
            return parse_number(_without_unit(clean_line(value), unit))
        except AmbiguousNumber:
            raise PydanticCustomError("number_ambiguous", "Thousands or decimals?") from None
        except ValueError:
            raise PydanticCustomError("number_invalid", "Not a number") from None
    return value


def _clean_parts(place: Any) -> Any:
    if not isinstance(place, dict):
        return place
    return {
        name: clean_line(part) if isinstance(part, str) else part for name, part in place.items()
    }


def _yes_no(value: Any) -> Any:
    if isinstance(value, bool):
        return value
    known = YES_NO.get(value.strip().lower()) if isinstance(value, str) else None
    if known is None:
        raise PydanticCustomError("not_a_choice", "Neither yes nor no")
    return known


def _day(value: Any) -> Any:
    """Parse an ISO date such as `2026-03-31`, rejecting values that include a time."""
    try:
        return date.fromisoformat(value) if isinstance(value, str) else value
    except ValueError:
        raise PydanticCustomError("date_invalid", "Not a date") from None


def _upper(value: Any) -> Any:
    return clean_line(value).upper() if isinstance(value, str) else value


def _unique(values: list[str]) -> list[str]:
    return list(dict.fromkeys(values))


def _number_type(field: FieldView) -> Any:
    limits = Limits(ge=field.minimum, le=field.maximum)
    read = BeforeValidator(lambda value: _number(value, field.unit))
    if field.whole:
        return Annotated[int, read, limits]
    return Annotated[float, read, limits, Limits(allow_inf_nan=False)]


def _text_type(field: FieldView) -> Any:
    normalise = Lines if field.type == "long_text" else OneLine
    return Annotated[str, StringConstraints(max_length=field.max_length), normalise]


def _choices(field: FieldView) -> Any:
    return Literal[tuple(choice.value for choice in field.choices)]


def _list_of(part: Any, limit: int) -> Any:
    return Annotated[list[part], Limits(max_length=limit), AfterValidator(_unique)]


def _rows(field: FieldView) -> Any:
    """Return the value type of a repeating group, which drops rows with no answers."""
    columns: dict[str, Any] = {
        column.name: (_value_type(column) | None, None) for column in field.columns
    }
    row = create_model(f"Row_{field.name}", __config__=CONFIGURATION, **columns)
    return Annotated[
        list[row], Limits(max_length=field.most or MAX_ITEMS), AfterValidator(_answered_rows)
    ]


def _answered_rows(rows: list[BaseModel]) -> list[BaseModel]:
    return [row for row in rows if any(value not in EMPTY for _, value in row)]


def _value_type(field: FieldView) -> Any:
    return VALUE_TYPES[field.type](field)


DOCUMENT_ID = Annotated[str, StringConstraints(pattern="^[0-9A-Za-z_-]{1,64}$")]
ADDRESS = Annotated[str, StringConstraints(max_length=254), ValidEmail, OneLine]
PROPERTY = Annotated[Property, BeforeValidator(_clean_parts)]
CASE_REFERENCE = Annotated[
    str, BeforeValidator(_upper), StringConstraints(pattern=CASE_NUMBER, max_length=40)
]
DAY = Annotated[date, Limits(strict=True), PossibleYear, BeforeValidator(_day), OneLine]

VALUE_TYPES: dict[FieldType, Callable[[FieldView], Any]] = {
    "text": _text_type,
    "long_text": _text_type,
    "number": _number_type,
    "date": lambda _: DAY,
    "yes_no": lambda _: Annotated[bool, BeforeValidator(_yes_no)],
    "choice": _choices,
    "choices": lambda field: _list_of(_choices(field), 100),
    "properties": lambda _: Annotated[list[PROPERTY], Limits(max_length=MAX_ITEMS)],
    "attachment": lambda _: _list_of(DOCUMENT_ID, MOST_FILES),
    "orgnr": lambda _: Orgnr,
    "email": lambda _: ADDRESS,
    "mobile": lambda _: Mobile,
    "rows": _rows,
    "case": lambda _: CASE_REFERENCE,
    "line": lambda _: drawing(MIN_LINE_VERTICES),
    "area": lambda _: drawing(MIN_AREA_VERTICES),
}
