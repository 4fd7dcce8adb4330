"""Loads prefill.yaml, which says what a new draft starts with."""

from __future__ import annotations

from functools import lru_cache
from typing import Literal

from services.cases.catalogue.files import HERE, read_mapping
from services.cases.contract.types.drafts import DropReason
from services.chassis.messages import Message


class PersonFields(Message):
    """Names of the fields about the person responsible for the work."""

    name: str
    mobile: str
    qualification: str
    certificate_number: str
    certificate_date: str
    certificate_type: str
    """Not a field: the type of registered certificate that supplies the number and date."""

    @property
    def names(self) -> list[str]:
        """All field names."""
        return list(self.model_dump(exclude={"certificate_type"}).values())


class Proof(Message):
    """The types of certificate that together prove one answer to the qualification question."""

    answer: str
    certificates: frozenset[str]


class Prefill(Message):
    """The content of prefill.yaml, which documents each key."""

    reference: list[str]
    not_continued: list[str]
    firm: dict[str, Literal["name", "orgnr"]]
    firm_rows: str
    person: PersonFields
    proofs: list[Proof]
    promises: list[str]
    planners: frozenset[str]
    defaults: dict[str, str]
    not_copied: dict[DropReason, list[str]]


@lru_cache(maxsize=1)
def prefill() -> Prefill:
    """Load prefill.yaml (cached). Raises CatalogueInvalid if it is not valid YAML."""
    return Prefill.model_validate(read_mapping(HERE / "prefill.yaml"))
