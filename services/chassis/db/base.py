"""Constraint naming conventions and column types shared by all services."""

from __future__ import annotations

from datetime import datetime
from typing import Annotated, Any

from sqlalchemy import DateTime, MetaData, Text
from sqlalchemy.dialects.postgresql import JSONB
from sqlalchemy.orm import DeclarativeBase, mapped_column

NAMES = {
    "ix": "ix_%(table_name)s_%(column_0_N_name)s",
    "uq": "uq_%(table_name)s_%(column_0_N_name)s",
    "ck": "ck_%(table_name)s_%(constraint_name)s",
    "fk": "fk_%(table_name)s_%(column_0_name)s",
    "pk": "pk_%(table_name)s",
}
COLUMN_TYPES: dict[Any, Any] = {
    datetime: DateTime(timezone=True),
    dict[str, Any]: JSONB,
    list[Any]: JSONB,
}
SortedId = Annotated[str, mapped_column(Text(collation="C"))]
"""An id column that sorts by age. It uses bytewise collation: Norwegian sorts "aa" after "z"."""


class Base(DeclarativeBase):
    """Declarative base of the chassis tables, which exist in every service's database.

    Each service defines its own base, so that its tables are separate from other services': `class
    Base(DeclarativeBase): metadata = new_metadata(); type_annotation_map = COLUMN_TYPES`.
    """

    metadata = MetaData(naming_convention=NAMES)
    type_annotation_map = COLUMN_TYPES


def new_metadata() -> MetaData:
    """Return a new `MetaData` with the project's constraint naming convention."""
    return MetaData(naming_convention=NAMES)
