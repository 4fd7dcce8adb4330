"""Loads the catalogue's YAML files and resolves references to shared blocks, choices, numbers and
attachments.
"""

from __future__ import annotations

from pathlib import Path
from typing import Any

from services.cases.catalogue.faults import CatalogueInvalid
from services.cases.catalogue.resolving import Shared, resolved
from services.cases.catalogue.yaml_lines import InvalidYaml, MappingWithLines, load
from services.cases.contract.types.publishing import Fault

HERE = Path(__file__).parent


def read_types(folder: Path = HERE, group: str = "types") -> list[dict[str, Any]]:
    """Load the case types that firms apply for, or the group `ex_officio`, as plain data.

    Raises CatalogueInvalid if a file is not valid YAML or refers to an unknown shared definition.
    """
    shared = read_shared(folder)
    return [
        resolved(read_mapping(file), shared, file.name)
        for file in sorted((folder / group).glob("*.yaml"))
    ]


def read_type(text: str, folder: Path = HERE) -> dict[str, Any]:
    """Parse a submitted case type and resolve its shared references. Raises CatalogueInvalid."""
    return resolved(_mapping(text, "text"), read_shared(folder), "text")


def read_shared(folder: Path = HERE) -> Shared:
    """Load the shared definitions that case types refer to."""
    return Shared(
        attachments=read_mapping(folder / "attachments.yaml"),
        blocks={file.stem: read_mapping(file) for file in sorted((folder / "blocks").glob("*"))},
        choices=read_mapping(folder / "choices.yaml"),
        documentation=read_mapping(folder / "documentation.yaml"),
        duties=read_mapping(folder / "duties.yaml"),
        numbers=read_mapping(folder / "numbers.yaml"),
    )


def read_mapping(file: Path) -> MappingWithLines:
    """Load a catalogue file as plain data. Raises CatalogueInvalid."""
    return _mapping(file.read_text(encoding="utf-8"), file.name)


def _mapping(text: str, name: str) -> MappingWithLines:
    try:
        content = load(text)
    except InvalidYaml as invalid:
        found = Fault(code=invalid.code, place=name, line=invalid.line, facts=invalid.facts)
        raise CatalogueInvalid(name, [found]) from None
    if not isinstance(content, MappingWithLines):
        raise CatalogueInvalid(name, [Fault(code="not_a_mapping", place=name, line=1)])
    return content
