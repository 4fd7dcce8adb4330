"""Types for a utility's map layers: its pipes and restricted areas."""

from __future__ import annotations

from datetime import datetime
from typing import Annotated, Literal

from pydantic import Field

from services.cases.contract.types.map import LineString, Polygon, Position
from services.chassis.messages import Message, OneLine, Refusal

PIPE_METRES = 50
"""How far from its approved case a firm sees pipes."""

LayerKind = Literal["pipes", "areas"]
PipeNetwork = Literal["water", "sewage", "stormwater", "combined", "other"]
Bounds = tuple[float, float, float, float]
"""West, south, east and north, in WGS 84 degrees."""
LayerText = Annotated[str, Field(max_length=100), OneLine]
LayerPath = Annotated[list[Position], Field(min_length=2)]


class MapLayerNotFound(Refusal):
    """The utility has no such layer, picture or unfinished import."""

    kind = "not_found"


class PipesNotAvailable(Refusal):
    """The case has no approved work, the work has ended, or the firm is not approved."""

    kind = "forbidden"


class LayerObject(Message):
    """A pipe or an area, as it is imported."""

    paths: list[LayerPath] = Field(min_length=1)
    """A pipe's one line, or an area's closed outer ring followed by its holes."""
    name: LayerText = ""
    network: PipeNetwork = "other"
    dimension: LayerText = ""
    material: LayerText = ""


class LayerSummary(Message):
    """A layer as a map's legend shows it."""

    layer_id: str
    name: str
    kind: LayerKind
    source: Literal["file", "wms"]


class MapLayerView(LayerSummary):
    """A layer as administrators see it. A WMS's address and credentials are never returned."""

    code: str
    """The name by which a form refers to the layer. It never changes."""
    origin: str
    """The file's name, or the names of the WMS's layers."""
    objects: int
    skipped: int
    """Objects in the file that were of another kind, such as manholes among pipes."""
    bounds: Bounds | None
    updated_at: datetime
    updated_by: str
    version: str


class MapLayers(Message):
    """A utility's layers, by name."""

    items: list[MapLayerView]


class LayerImport(Message):
    """An unfinished import, which no map shows."""

    import_id: str


class LayerFacts(Message):
    """The GeoJSON properties of a pipe or an area. Texts are as in the imported file."""

    layer_id: str
    name: str
    network: PipeNetwork
    dimension: str
    material: str


class LayerFeature(Message):
    """A pipe or an area as a GeoJSON feature."""

    type: Literal["Feature"] = "Feature"
    geometry: LineString | Polygon
    properties: LayerFacts


class LayerMap(Message):
    """Pipes and areas as a GeoJSON feature collection, with the layers that they belong to."""

    type: Literal["FeatureCollection"] = "FeatureCollection"
    features: list[LayerFeature]
    layers: list[LayerSummary]
    too_many: list[str] = []
    """Ids of the layers that are left out, because they have too many objects here."""
    pictures: list[Bounds] = []
    """Around a case: the extents of the pictures that a firm can get from a WMS layer."""


class WmsAccess(Message):
    """What the gateway needs to fetch a picture from a WMS."""

    connection: str
    """The address and credentials, encrypted by the gateway."""
    bounds: Bounds | None = None
    """The only extent that a firm may get; None for staff."""
