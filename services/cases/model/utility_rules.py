"""Table of each utility's policy settings."""

from __future__ import annotations

from datetime import datetime
from typing import Any

from sqlalchemy import Text
from sqlalchemy.orm import Mapped, mapped_column

from services.cases.contract.types.rules import TransferPolicy
from services.cases.model.base import Base


class UtilityRules(Base):
    """A utility's policy settings; defaults apply if it has no row."""

    __tablename__ = "utility_rules"

    utility: Mapped[str] = mapped_column(primary_key=True)
    opens_at: Mapped[datetime | None]
    """The go-live time, before which drafts can be created but not submitted."""
    transfer: Mapped[TransferPolicy] = mapped_column(Text)
    duty_forms: Mapped[dict[str, Any]] = mapped_column(default=dict)
    not_offered: Mapped[list[Any]] = mapped_column(default=list)
    decide_alone: Mapped[list[Any]] = mapped_column(server_default="[]")
    owner_confirms: Mapped[list[Any]] = mapped_column(server_default="[]")
