"""Validation of unfinished draft input, which is stored as typed even if it is not a valid
answer.
"""

from __future__ import annotations

from typing import Annotated, Any

from pydantic import AfterValidator, TypeAdapter, ValidationError
from pydantic import Field as Limits
from pydantic_core import PydanticCustomError

from services.cases.contract.types.enums import FieldType

MAX_LENGTH = 20_000
MAX_ITEMS = 100
"""Limits on typed characters and on rows or vertices.

Both exceed every field's own limit, so that no input is lost.
"""


def _storable(value: str) -> str:
    """Reject text that contains NUL, which PostgreSQL cannot store."""
    if "\0" in value:
        raise PydanticCustomError("string_unicode", "Holds a character that cannot be stored")
    return value


Text = Annotated[str, Limits(max_length=MAX_LENGTH), AfterValidator(_storable)]
Rows = Annotated[list[dict[Text, Text]], Limits(max_length=MAX_ITEMS)]
_TEXT: TypeAdapter[Any] = TypeAdapter(Text)
_ROWS: TypeAdapter[Any] = TypeAdapter(Rows)
_DRAWN: TypeAdapter[Any] = TypeAdapter(Text | Annotated[list[Rows], Limits(max_length=MAX_ITEMS)])

TYPED: dict[FieldType, TypeAdapter[Any]] = {
    "text": _TEXT,
    "long_text": _TEXT,
    "number": _TEXT,
    "date": _TEXT,
    "orgnr": _TEXT,
    "email": _TEXT,
    "mobile": _TEXT,
    "case": _TEXT,
    "properties": _ROWS,
    "rows": _ROWS,
    "line": _DRAWN,
    "area": _DRAWN,
}
"""Validator for unfinished input, by field type.

Choices and files are selected, so they are never unfinished.
"""


def can_be_typed(kind: FieldType, value: Any) -> bool:
    """Return whether a user could have typed this value into a field of the given type."""
    if kind not in TYPED:
        return False
    try:
        TYPED[kind].validate_python(value)
    except ValidationError:
        return False
    return True


def as_typed(value: Any) -> Any:
    """Convert a stored answer back to the text that a form would post for it."""
    match value:
        case list():
            return [as_typed(each) for each in value]
        case dict():
            return {name: as_typed(each) for name, each in value.items() if each is not None}
        case bool():
            return "yes" if value else "no"
        case int() | float():
            return str(value).removesuffix(".0").replace(".", ",")
        case _:
            return value
