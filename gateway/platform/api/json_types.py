"""A body's values have the types JSON gave them: `false` is no number and `0` no boolean."""

from __future__ import annotations

import json
from dataclasses import dataclass
from functools import cached_property
from typing import Any

from pydantic import GetCoreSchemaHandler, TypeAdapter
from pydantic_core import CoreSchema, core_schema


@dataclass(frozen=True)
class TypesOfJson:
    """Put in the annotation of a body. Pydantic is strict about JSON only while it reads the text
    itself, and FastAPI hands it values that are read already; dates would then be refused too.
    """

    def __get_pydantic_core_schema__(
        self, source: Any, handler: GetCoreSchemaHandler
    ) -> CoreSchema:
        """The model's own schema, behind the strict reading."""
        return core_schema.no_info_before_validator_function(
            _Strictly(source).read, handler(source)
        )


class _Strictly:
    def __init__(self, asked: Any) -> None:
        self._asked = asked

    @cached_property
    def _adapter(self) -> TypeAdapter[Any]:
        return TypeAdapter(self._asked)

    def read(self, value: Any) -> Any:
        """The model; raises ValidationError, whose errors pydantic takes over with their places.

        A body that did not say it is JSON comes as bytes, and is left to the model to refuse.
        """
        if isinstance(value, bytes):
            return value
        return self._adapter.validate_json(json.dumps(value), strict=True)


TYPES_OF_JSON = TypesOfJson()
