"""The request that reads the file of a map layer."""

from __future__ import annotations

from typing import Literal

from pydantic import Field

from services.chassis.messages import Message, Query, staff

MAX_LAYER_BYTES = 100 * 1024 * 1024
MAX_LAYER_OBJECTS = 500_000
LayerFault = Literal[
    "format", "damaged", "cut_off", "no_system", "unknown_system", "systems_mixed", "no_unit",
    "outside_norway", "open_area", "no_pipes", "no_areas", "too_large", "other_format",
    "incomplete", "unreadable", "zip_content", "part_missing", "bad_number", "part_damaged",
    "still_open", "zip_too_large", "zip_other",
]  # fmt: skip
"""Why a file cannot be imported. The field error's code is the same with the prefix `layer_`."""


def layer_keys(transfer_id: str) -> tuple[str, str]:
    """Return the object keys of a layer's file and of the objects that were read from it.

    Both are temporary: the documents service deletes what the gateway leaves under `bound/`.
    """
    return f"bound/{transfer_id}-layer", f"bound/{transfer_id}-objects"


class LayerReading(Message):
    """The numbers of objects that were read, and of those that are of another kind."""

    objects: int
    skipped: int


class ReadLayerFile(Query[LayerReading]):
    """Read the pipes or areas in a GeoJSON, SOSI, GeoPackage or ZIP file.

    The objects are stored as lines of JSON. The first line is the reply, and each further line is a
    list of the cases service's `LayerObject`.
    """

    access = staff("administrator")
    heavy = True
    seconds = 200.0

    transfer_id: str = Field(pattern=r"^[a-z0-9_-]{1,64}$")
    kind: Literal["pipes", "areas"]
