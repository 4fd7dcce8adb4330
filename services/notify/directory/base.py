"""The declarative base of notify's tables."""

from __future__ import annotations

from sqlalchemy.orm import DeclarativeBase

from services.chassis.db.base import COLUMN_TYPES, new_metadata


class Base(DeclarativeBase):
    """The base class of notify's ORM models."""

    metadata = new_metadata()
    type_annotation_map = COLUMN_TYPES
