"""Builders of the responses about map layers."""

from __future__ import annotations

from collections.abc import Iterable
from typing import Any

from sqlalchemy import Row

from services.cases.contract.types.map import LineString, Polygon
from services.cases.contract.types.map_layers import (
    LayerFacts,
    LayerFeature,
    LayerSummary,
    MapLayers,
    MapLayerView,
)
from services.cases.model import MapLayer
from services.chassis.messages import version_of


def summary(layer: MapLayer) -> LayerSummary:
    """Return a layer's entry in the legend."""
    source: Any = "file" if layer.import_id else "wms"
    return LayerSummary(layer_id=layer.id, name=layer.name, kind=layer.kind, source=source)


def view(layer: MapLayer) -> MapLayerView:
    """Return a layer without its connection."""
    names = ("code", "origin", "objects", "skipped", "bounds", "updated_at", "updated_by")
    return MapLayerView(
        **summary(layer).model_dump(),
        **{name: getattr(layer, name) for name in names},
        version=version_of({"content": layer.import_id or layer.connection}),
    )


def listed(layers: Iterable[MapLayer]) -> MapLayers:
    return MapLayers(items=[view(layer) for layer in layers])


def feature(layer: MapLayer, found: Row[Any], paths: list[Any]) -> LayerFeature:
    """Return an object with the given geometry, which may be a part of its own."""
    is_area = layer.kind == "areas"
    return LayerFeature(
        geometry=Polygon(coordinates=paths) if is_area else LineString(coordinates=paths[0]),
        properties=LayerFacts(
            layer_id=layer.id,
            name=found.name,
            network=found.network,
            dimension=found.dimension,
            material=found.material,
        ),
    )
