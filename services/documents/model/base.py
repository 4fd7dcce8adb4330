"""The declarative base of the documents service's models."""

from __future__ import annotations

from typing import Literal

from sqlalchemy import Text
from sqlalchemy.orm import DeclarativeBase

from services.chassis.db.base import COLUMN_TYPES, new_metadata


class Base(DeclarativeBase):
    """Base class of the documents service's ORM models."""

    metadata = new_metadata()
    type_annotation_map = {**COLUMN_TYPES, Literal: Text()}
