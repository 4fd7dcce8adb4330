"""Value types and JSON Schema for form fields that hold lines or polygons drawn on a map."""

from __future__ import annotations

from typing import Annotated, Any

from pydantic import Field, ValidationError, ValidatorFunctionWrapHandler, WrapValidator
from pydantic_core import PydanticCustomError

from services.cases.contract.types.map import Corner

MAX_SHAPES, MAX_VERTICES = 10, 200
MIN_LINE_VERTICES, MIN_AREA_VERTICES = 2, 3


def _single_error(value: Any, read: ValidatorFunctionWrapHandler) -> Any:
    """Report any validation failure as one error for the whole drawing, rather than one per
    vertex.
    """
    try:
        return read(value)
    except ValidationError:
        raise PydanticCustomError("drawing_invalid", "Not a drawing") from None


def drawing(least: int) -> Any:
    """Return the value type for a list of shapes with a minimum number of vertices.

    Polygons close implicitly.
    """
    shape = Annotated[list[Corner], Field(min_length=least, max_length=MAX_VERTICES)]
    return Annotated[list[shape], Field(max_length=MAX_SHAPES), WrapValidator(_single_error)]


def drawing_schema(least: int) -> dict[str, Any]:
    """Return the JSON Schema for a list of shapes with a minimum number of vertices."""
    corners = {"type": "array", "minItems": least, "maxItems": MAX_VERTICES}
    return {
        "type": "array",
        "minItems": 1,
        "maxItems": MAX_SHAPES,
        "items": {**corners, "items": Corner.model_json_schema()},
    }
