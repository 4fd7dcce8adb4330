"""Declarative base and column types shared by the service's models."""

from __future__ import annotations

from functools import cached_property
from typing import Any

from pydantic import TypeAdapter
from sqlalchemy import Dialect
from sqlalchemy.dialects.postgresql import JSONB
from sqlalchemy.orm import DeclarativeBase
from sqlalchemy.types import TypeDecorator

from services.chassis.db.base import COLUMN_TYPES, new_metadata


class Base(DeclarativeBase):
    """Base class of the cases service's models."""

    metadata = new_metadata()
    type_annotation_map = COLUMN_TYPES


class Json(TypeDecorator[Any]):
    """A JSONB column that is converted to and from a contract type; None maps to SQL NULL."""

    impl = JSONB
    cache_ok = True

    def __init__(self, kind: Any) -> None:
        super().__init__(none_as_null=True)
        self.kind = kind

    @cached_property
    def _adapter(self) -> TypeAdapter[Any]:
        return TypeAdapter(self.kind)

    def process_bind_param(self, value: Any, dialect: Dialect) -> Any:
        """Serialise a value to JSON for storage."""
        del dialect
        return None if value is None else self._adapter.dump_python(value, mode="json")

    def process_result_value(self, value: Any, dialect: Dialect) -> Any:
        """Parse stored JSON into the contract type."""
        del dialect
        return None if value is None else self._adapter.validate_python(value)
