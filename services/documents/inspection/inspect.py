"""The file inspection pipeline, which stops at the first step that rejects the file."""

from __future__ import annotations

from collections.abc import Callable

from services.documents.inspection.content_type import content_type
from services.documents.inspection.image import image
from services.documents.inspection.office import office
from services.documents.inspection.pdf import pdf
from services.documents.inspection.subject import Subject
from services.documents.inspection.transfer import checksum, size

STEPS: dict[str, Callable[[Subject], None]] = {
    "checksum": checksum,
    "size": size,
    "type": content_type,
    "pdf": pdf,
    "office": office,
    "image": image,
}
"""The inspection steps in order: transfer integrity, file type, then readability."""


def inspect(subject: Subject) -> None:
    """Run every inspection step. Raises Rejected with the first failing step's reason."""
    for step in STEPS.values():
        step(subject)
