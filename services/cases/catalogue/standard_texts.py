"""The shipped standard texts, and which texts a case type offers."""

from __future__ import annotations

from functools import cache

from services.cases.catalogue.case_type import CaseType
from services.cases.catalogue.files import HERE, read_mapping
from services.cases.contract.types.standard_texts import StandardText


@cache
def shipped_texts() -> dict[str, StandardText]:
    """Load the starting set by id. A file's name is the kind of its texts."""
    return {
        text_id: StandardText.model_validate(
            {"text_id": text_id, "kind": file.stem, "position": 10 * number, **content}
        )
        for file in sorted((HERE / "starting_texts").glob("*.yaml"))
        for number, (text_id, content) in enumerate(read_mapping(file).items(), start=1)
    }


def applies_to(text: StandardText, case_type: CaseType) -> bool:
    """Return whether a text is for the case type, and the form has the field that it concerns."""
    for_type = not text.types or case_type.definition.code in text.types
    return for_type and (not text.target or text.target in case_type.fields)
