"""The answers and files that a submission changed, prepared for display."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from math import cos, radians

from services.cases.contract.types.case import CaseView
from services.cases.contract.types.deficiencies import FieldChange, FileChange, SubmissionView

Shapes = Sequence[Sequence[Mapping[str, float]]]


@dataclass(frozen=True)
class ItemChanges:
    """What the answers to one deficiency item changed in the form."""

    fields: list[FieldChange] = field(default_factory=list)
    removed: list[FileChange] = field(default_factory=list)


def changes_by_item(
    case: CaseView, versions: Sequence[SubmissionView], reference: str
) -> dict[int, ItemChanges]:
    """Group the changes by item number. `reference` names the field of the firm's reference.

    A side effect, such as an answer that no longer applies, goes with the reply's last item.
    """
    items = [item for letter in case.deficiencies for item in letter.items]
    grouped: defaultdict[int, ItemChanges] = defaultdict(ItemChanges)
    for version in (each for each in versions if each.items):
        answered = [item for item in reversed(items) if item.number in version.items]
        numbers = {item.target: item.number for item in answered}
        last = version.items[-1]
        for change in version.changes:
            # The firm's reference can also change between two submissions.
            if change.field in numbers or change.field != reference:
                grouped[numbers.get(change.field, last)].fields.append(change)
        for file in (each for each in version.files if each.change == "removed"):
            grouped[numbers.get(file.document_id, numbers.get(file.field, last))].removed.append(
                file
            )
    return dict(grouped)


def sketch(shapes: Shapes, other: Shapes | None) -> list[str]:
    """Return each shape's SVG `points`, north up, in a square of 100 that also fits `other`."""
    corners = [corner for shape in (*shapes, *(other or ())) for corner in shape]
    lats, lons = ([corner[axis] for corner in corners] for axis in ("lat", "lon"))
    north, west = max(lats), min(lons)
    narrowing = cos(radians(north))
    scale = 100 / (max(north - min(lats), (max(lons) - west) * narrowing) or 1)
    return [
        " ".join(
            f"{(at['lon'] - west) * narrowing * scale:.1f},{(north - at['lat']) * scale:.1f}"
            for at in shape
        )
        for shape in shapes
    ]
