"""Strict JSON typing of request bodies: `false` is not a number and `0` is not a boolean."""

from __future__ import annotations

import json
from dataclasses import dataclass
from functools import cached_property
from typing import Any

from pydantic import GetCoreSchemaHandler, TypeAdapter
from pydantic_core import CoreSchema, core_schema


@dataclass(frozen=True)
class StrictJson:
    """An annotation that makes pydantic validate a request body in strict JSON mode.

    FastAPI passes values that are already parsed, and plain strict mode would then reject date
    strings too.
    """

    def __get_pydantic_core_schema__(
        self, source: Any, handler: GetCoreSchemaHandler
    ) -> CoreSchema:
        """Wrap the model's schema in the strict JSON validator."""
        return core_schema.no_info_before_validator_function(
            _StrictValidator(source).read, handler(source)
        )


class _StrictValidator:
    def __init__(self, asked: Any) -> None:
        self._asked = asked

    @cached_property
    def _adapter(self) -> TypeAdapter[Any]:
        return TypeAdapter(self._asked)

    def read(self, value: Any) -> Any:
        """Validate a parsed body strictly. Raises ValidationError, whose locations pydantic
        retains.

        A body without a JSON content type arrives as bytes and is left for the model to reject.
        """
        if isinstance(value, bytes):
            return value
        return self._adapter.validate_json(json.dumps(value), strict=True)


STRICT_JSON = StrictJson()
