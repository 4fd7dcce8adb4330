"""Tables of published case type versions and of each utility's catalogue settings."""

from __future__ import annotations

from datetime import datetime
from typing import Any

from sqlalchemy import Computed
from sqlalchemy.dialects.postgresql import JSONB
from sqlalchemy.orm import Mapped, mapped_column

from services.cases.model.base import Base


class CaseTypeVersion(Base):
    """A published version of a case type; never changed."""

    __tablename__ = "case_type_version"

    code: Mapped[str] = mapped_column(primary_key=True)
    version: Mapped[int] = mapped_column(primary_key=True)
    """Version number.

    Unique across utilities, so that code and number identify a case's version.
    """
    utility: Mapped[str] = mapped_column(server_default="")
    """The utility that published the version; empty for built-in versions, which all utilities
    share.
    """
    fingerprint: Mapped[str]
    source: Mapped[dict[str, Any]]
    has_work: Mapped[bool] = mapped_column(Computed("source ? 'work'", persisted=True))
    """Whether work follows an approval. Stored, so that lists need not decompress every source."""
    valid_from: Mapped[datetime | None]
    """When new cases start to use this version; None means always."""
    published_at: Mapped[datetime]
    published_by: Mapped[str] = mapped_column(server_default="")


class CatalogueSetting(Base):
    """A utility's catalogue settings."""

    __tablename__ = "catalogue_setting"

    utility: Mapped[str] = mapped_column(primary_key=True)
    old_forms: Mapped[list[dict[str, str]]] = mapped_column(JSONB)
    """Addresses of legacy forms, with the case types that replaced them."""


class CaseTypeDraft(Base):
    """A utility's unpublished changes to a case type, shared by its administrators."""

    __tablename__ = "case_type_draft"

    utility: Mapped[str] = mapped_column(primary_key=True)
    code: Mapped[str] = mapped_column(primary_key=True)
    content: Mapped[dict[str, Any]]
    based_on: Mapped[int | None]
    """The published version that the draft started from; None for a new type."""
    saved_at: Mapped[datetime]
    saved_by: Mapped[str]
