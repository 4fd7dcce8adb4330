"""The file of a map layer is read in the sandbox, and its objects are left for the gateway."""

from __future__ import annotations

import json

import pytest

from services.chassis.messages import InvalidRequest, RoleMissing
from services.chassis.objects import ObjectStore
from services.documents.contract.operations.map_layers import ReadLayerFile, layer_keys
from tests.storage.documents.stories import ADMINISTRATOR, SIRI, run_operation
from tests.support.map_layers import at, collection, feature


def test_objects_are_stored_in_batches(store: ObjectStore) -> None:
    source, target = layer_keys("one")
    pipes = (feature("LineString", [at(0, n), at(9, n)]) for n in range(2500))
    store.put(source, [collection(*pipes)])
    assert (
        run_operation(ReadLayerFile(transfer_id="one", kind="pipes"), ADMINISTRATOR).objects == 2500
    )
    _, *batches = b"".join(store.get(target)).strip().splitlines()
    assert [len(json.loads(batch)) for batch in batches] == [2000, 500]
    with pytest.raises(InvalidRequest) as refused:
        run_operation(ReadLayerFile(transfer_id="one", kind="areas"), ADMINISTRATOR)
    assert refused.value.errors[0].code == "layer_no_areas"
    with pytest.raises(RoleMissing):
        run_operation(ReadLayerFile(transfer_id="one", kind="pipes"), SIRI)
