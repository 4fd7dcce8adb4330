"""Validation errors in case types, with a location and a code that the portal can translate."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import Any

from pydantic import ValidationError

from services.cases.catalogue.yaml_lines import Path, line_of, place_of
from services.cases.contract.types.enums import FaultCode
from services.cases.contract.types.publishing import Fault

PYDANTIC_CODES: Mapping[str, FaultCode] = {"missing": "missing", "extra_forbidden": "unknown_key"}
"""Error codes for pydantic error types; all other types become `wrong_value`."""


class CatalogueInvalid(ValueError):
    """A case type definition is invalid; `faults` lists each error and its location."""

    def __init__(self, about: str, faults: Iterable[Fault]) -> None:
        self.faults = list(faults)
        super().__init__(f"{about}: {'; '.join(_format_fault(fault) for fault in self.faults)}")


def fault(code: FaultCode, source: Any, path: Path, **facts: Any) -> Fault:
    """Build a validation error for a path in a case type's source."""
    return Fault(code=code, place=place_of(source, path), line=line_of(source, path), facts=facts)


def from_validation_error(problem: ValidationError, source: Any) -> list[Fault]:
    """Convert pydantic's errors to case type errors, without including the input values."""
    return [
        fault(PYDANTIC_CODES.get(error["type"], "wrong_value"), source, error["loc"])
        for error in problem.errors(include_input=False, include_url=False)
    ]


def _format_fault(found: Fault) -> str:
    """Format an error as one line, for the log when an invalid catalogue prevents startup."""
    where = f"line {found.line}, {found.place}" if found.line else found.place
    facts = ", ".join(f"{name} {value}" for name, value in found.facts.items())
    return " ".join(part for part in (f"{where}:", found.code, facts) if part)
