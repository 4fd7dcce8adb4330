"""Tables of map layers and their objects."""

from __future__ import annotations

from datetime import datetime
from typing import Any

from sqlalchemy import BigInteger, Identity, Index, Text, UniqueConstraint
from sqlalchemy.dialects.postgresql import JSONB
from sqlalchemy.dialects.postgresql.base import ischema_names
from sqlalchemy.orm import Mapped, mapped_column
from sqlalchemy.types import UserDefinedType

from services.cases.contract.types.map_layers import LayerKind, PipeNetwork
from services.cases.model.base import Base


class Box(UserDefinedType[str]):
    """PostgreSQL's built-in rectangle."""

    cache_ok = True

    def get_col_spec(self, **_: Any) -> str:
        """Return the type's name in SQL."""
        return "BOX"


ischema_names["box"] = Box  # lets SQLAlchemy reflect the column


class MapLayer(Base):
    """A layer of pipes or areas, from either an import or a WMS."""

    __tablename__ = "map_layer"
    __table_args__ = (UniqueConstraint("utility", "code"),)

    id: Mapped[str] = mapped_column(primary_key=True)
    utility: Mapped[str]
    code: Mapped[str]
    name: Mapped[str]
    kind: Mapped[LayerKind] = mapped_column(Text)
    origin: Mapped[str]
    import_id: Mapped[str | None]
    connection: Mapped[str | None]
    objects: Mapped[int]
    skipped: Mapped[int]
    bounds: Mapped[list[float] | None] = mapped_column(JSONB(none_as_null=True))
    updated_at: Mapped[datetime]
    updated_by: Mapped[str]


class UnusedImport(Base):
    """An import that no layer shows: unfinished, or replaced. It is purged when it expires."""

    __tablename__ = "unused_map_import"

    id: Mapped[str] = mapped_column(primary_key=True)
    utility: Mapped[str]
    expires_at: Mapped[datetime]


class MapObject(Base):
    """A pipe or an area, in WGS 84 degrees. Rows never change."""

    __tablename__ = "map_object"
    __table_args__ = (
        Index("ix_map_object_import", "import_id"),
        Index("ix_map_object_extent", "extent", postgresql_using="gist"),
    )

    id: Mapped[int] = mapped_column(BigInteger, Identity(), primary_key=True)
    utility: Mapped[str]
    import_id: Mapped[str]
    extent: Mapped[str] = mapped_column(Box)
    paths: Mapped[list[Any]] = mapped_column(JSONB)
    name: Mapped[str]
    network: Mapped[PipeNetwork] = mapped_column(Text)
    dimension: Mapped[str]
    material: Mapped[str]
