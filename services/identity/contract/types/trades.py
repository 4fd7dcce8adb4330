"""Types for professions and qualification types ("trades"): codes with translated titles."""

from __future__ import annotations

from typing import Annotated

from pydantic import Field

from services.chassis.messages import Message
from services.identity.contract.types.enums import Language

Titles = dict[Language, str]

TradeCode = Annotated[str, Field(pattern=r"^[a-z][a-z0-9_]{1,39}$")]
"""A profession's or a qualification's code."""


class Profession(Message):
    """A profession that a firm can select, such as plumber."""

    code: TradeCode
    title: Titles


class ListedProfession(Profession):
    """A profession, with whether the utility currently offers it to firms."""

    offered: bool = True


class QualificationType(Message):
    """A kind of qualification that a firm can document. A `personal` one has a named holder."""

    code: TradeCode
    title: Titles
    personal: bool


class Trades(Message):
    """All professions and qualification types, in display order."""

    professions: list[ListedProfession]
    qualifications: list[QualificationType]
