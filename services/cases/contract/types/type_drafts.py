"""Unpublished drafts of case types, and the shared parts that the form editor offers."""

from __future__ import annotations

from datetime import datetime
from typing import Any

from services.cases.contract.types.catalogue import Choice
from services.cases.contract.types.enums import Texts
from services.cases.contract.types.publishing import Fault, TypeChange
from services.chassis.messages import FieldError, Message


class TypeDraftRow(Message):
    """A stored draft, as listed for administrators."""

    code: str
    title: Texts
    saved_at: datetime
    saved_by: str


class TypeDrafts(Message):
    """The utility's stored drafts, most recently saved first."""

    items: list[TypeDraftRow]


class TypeDraft(Message):
    """A case type as it is being edited, compared with its latest published version."""

    code: str
    version: str
    """Token for `seen`; it changes whenever `content` does."""
    content: dict[str, Any]
    """The definition, in the structure of the YAML format, with shared parts resolved."""
    published: dict[str, Any] | None = None
    """The latest published definition, which may be scheduled; None for a new type."""
    saved_at: datetime | None = None
    """None if no draft is stored, in which case `content` is the published definition."""
    saved_by: str = ""
    outdated: bool = False
    """Whether another version was published after the draft was started."""
    faults: list[Fault] = []
    """Errors that prevent publishing."""
    changes: list[TypeChange] = []
    drafts: int = 0
    """Number of the firms' unsubmitted cases of this type."""
    binding: bool = False
    """Whether more than wording changed, so that those cases must move to the new version."""
    used_paths: list[str] = []
    """The questions, columns and choices of all published versions, whose names are taken."""
    redefined: list[str] = []
    """Those of `published` that the draft removes or gives another meaning; see `meanings`."""


class SharedBlock(Message):
    """A group of fields that several case types use, with the rules between them."""

    name: str
    fields: list[dict[str, Any]]
    rules: list[dict[str, Any]]


class AttachmentKind(Message):
    """An attachment type, with its default label and accepted media types."""

    kind: str
    label: Texts
    accept: list[str]


class SharedParts(Message):
    """The shared definitions from which a case type can be assembled."""

    blocks: list[SharedBlock]
    attachments: list[AttachmentKind]
    appeal_bodies: list[Choice]
    first_steps: list[dict[str, Any]]
    """The steps that a new case type starts with."""
    documentation: dict[str, dict[str, Any]] = {}
    duties: dict[str, dict[str, Any]] = {}
    """Ready-made obligations by code, as `documentation` has ready-made documentation items."""
    order_kinds: dict[str, Texts] = {}
    map_areas: dict[str, str] = {}
    """The names of the utility's uploaded layers of areas, by code."""


class TypeTrial(Message):
    """The errors that a firm would get for a set of answers."""

    errors: list[FieldError]


class TypeDraftSource(Message):
    """A draft of a case type as YAML."""

    code: str
    source: str
