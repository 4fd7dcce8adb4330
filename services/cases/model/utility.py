"""Per-utility tables: case number counters, address words, zones and freeze windows."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import UTC, datetime
from typing import Any

from sqlalchemy import Index
from sqlalchemy.dialects.postgresql import JSONB
from sqlalchemy.orm import Mapped, mapped_column

from services.cases.contract.types.enums import Switch, Texts
from services.cases.contract.types.freezes import FreezeView
from services.cases.contract.types.parties import ZoneView
from services.cases.domain.freezes import state_at
from services.cases.model.base import Base
from services.cases.model.exemptions import FreezeExemption
from services.chassis.messages import version_of


class CaseNumber(Base):
    """The last case number issued, per utility and year."""

    __tablename__ = "case_number"

    utility: Mapped[str] = mapped_column(primary_key=True)
    year: Mapped[int] = mapped_column(primary_key=True)
    last: Mapped[int]


class PlaceWord(Base):
    """A word from the addresses of cases, for fuzzy search; a street name, never a person's
    name.
    """

    __tablename__ = "place_word"
    __table_args__ = (
        Index(
            "ix_place_word_alike",
            "word",
            postgresql_using="gin",
            postgresql_ops={"word": "gin_trgm_ops"},
        ),
    )

    utility: Mapped[str] = mapped_column(primary_key=True)
    word: Mapped[str] = mapped_column(primary_key=True)


class Zone(Base):
    """A zone: the unit of the utility that handles the cases in an area."""

    __tablename__ = "zone"

    utility: Mapped[str] = mapped_column(primary_key=True)
    code: Mapped[str] = mapped_column(primary_key=True)
    name: Mapped[str]
    email: Mapped[str]
    phone: Mapped[str]
    default_caseworker_id: Mapped[str | None]

    def view(self) -> ZoneView:
        """Return the zone's name and contact details."""
        return ZoneView(code=self.code, name=self.name, email=self.email, phone=self.phone)


class ZoneArea(Base):
    """A range of cadastral units that belongs to a zone."""

    __tablename__ = "zone_area"

    utility: Mapped[str] = mapped_column(primary_key=True)
    kommunenr: Mapped[str] = mapped_column(primary_key=True)
    gnr_from: Mapped[int] = mapped_column(primary_key=True)
    gnr_to: Mapped[int] = mapped_column(primary_key=True)
    bnr_from: Mapped[int] = mapped_column(primary_key=True)
    bnr_to: Mapped[int] = mapped_column(primary_key=True)
    zone: Mapped[str]


class ZonePolygon(Base):
    """An outline of a zone on the map, in EPSG:25832."""

    __tablename__ = "zone_polygon"

    utility: Mapped[str] = mapped_column(primary_key=True)
    zone: Mapped[str] = mapped_column(primary_key=True)
    position: Mapped[int] = mapped_column(primary_key=True)
    ring: Mapped[list[Any]]


class FreezeWindow(Base):
    """A freeze window; its state is derived from its timestamps."""

    __tablename__ = "freeze_window"
    __table_args__ = (Index("ix_freeze_window_utility_ends_at", "utility", "ends_at"),)

    id: Mapped[str] = mapped_column(primary_key=True)
    utility: Mapped[str]
    starts_at: Mapped[datetime]
    ends_at: Mapped[datetime]
    announced_at: Mapped[datetime]
    cancelled_at: Mapped[datetime | None]
    blocks: Mapped[list[Switch]] = mapped_column(JSONB)
    reason: Mapped[Texts] = mapped_column(JSONB)
    revision: Mapped[int]
    published_state: Mapped[str] = mapped_column("told")
    """The state announced in the latest `FreezeChanged` event."""

    def view(self, at: datetime, exemptions: Sequence[FreezeExemption] = ()) -> FreezeView:
        """Build the contract view with the state at `at`, including only this window's
        exemptions.
        """
        return FreezeView(
            freeze_id=self.id,
            utility=self.utility,
            starts_at=self.starts_at,
            ends_at=self.ends_at,
            blocks=self.blocks,
            reason=self.reason,
            state=state_at(self, at),
            exemptions=[each.view() for each in exemptions if each.freeze_id == self.id],
            version=version_of(
                {
                    "times": [each.astimezone(UTC) for each in (self.starts_at, self.ends_at)],
                    "blocks": self.blocks,
                    "reason": self.reason,
                }
            ),
        )
