"""Requests about a utility's map layers."""

from __future__ import annotations

from typing import Annotated

from pydantic import Field

from services.cases.contract.readers import STAFF_READERS
from services.cases.contract.types.map_layers import (
    Bounds,
    LayerImport,
    LayerKind,
    LayerMap,
    LayerObject,
    MapLayers,
    MapLayerView,
    WmsAccess,
)
from services.chassis.messages import (
    Command,
    Edit,
    Message,
    Nothing,
    OneLine,
    Query,
    firm,
    staff,
)

MAX_LAYERS = 20


class LayerTerms(Message):
    """Which layer is added or replaced."""

    layer_id: str = Field(default="", max_length=64)
    """The layer to replace; empty to add one. A layer's kind cannot change."""
    name: Annotated[str, Field(min_length=1, max_length=60), OneLine]
    kind: LayerKind


class ListMapLayers(Query[MapLayers]):
    """List the utility's layers."""

    access = staff(*STAFF_READERS)


class StartLayerImport(Command[LayerImport], LayerTerms):
    """Check a layer's terms and begin an import, which expires after an hour."""

    access = staff("administrator")


class AddLayerObjects(Command[Nothing]):
    """Add a batch of objects to an unfinished import."""

    access = staff("administrator")
    seconds = 20.0

    import_id: str = Field(max_length=64)
    objects: list[LayerObject] = Field(max_length=5000)


class FinishLayerImport(Edit[MapLayerView], LayerTerms):
    """Make an import's objects the content of a layer, in one transaction."""

    access = staff("administrator")
    seconds = 20.0

    import_id: str = Field(max_length=64)
    filename: Annotated[str, Field(max_length=255), OneLine]
    skipped: int = Field(default=0, ge=0)


class SaveWmsLayer(Edit[MapLayerView], LayerTerms):
    """Add or replace a layer that the gateway fetches from a WMS."""

    access = staff("administrator")
    looked_up = frozenset({"connection"})

    wms_layers: Annotated[str, Field(min_length=1, max_length=500), OneLine]
    connection: Annotated[str, Field(max_length=8000), OneLine]
    """See `WmsAccess.connection`."""


class RemoveMapLayer(Command[MapLayers]):
    """Remove a layer. Submitted cases retain the answers that it gave."""

    access = staff("administrator")

    layer_id: str = Field(max_length=64)


class GetLayerMap(Query[LayerMap]):
    """Return the pipes and areas whose extents overlap a box (staff)."""

    access = staff(*STAFF_READERS)

    bounds: Bounds


class GetWmsAccess(Query[WmsAccess]):
    """Return the connection to a layer's WMS (staff)."""

    access = staff(*STAFF_READERS)

    layer_id: str = Field(max_length=64)


class GetCasePipes(Query[LayerMap]):
    """Return the pipes around the firm's own approved case, and log the access."""

    access = firm()

    case_id: str


class GetCasePictureAccess(Query[WmsAccess]):
    """Allow one of the `pictures` around the firm's own approved case, and log the access."""

    access = firm()

    case_id: str
    layer_id: str = Field(max_length=64)
    number: int = Field(ge=0)
