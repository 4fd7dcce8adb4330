"""Layers are replaced atomically, and a firm sees pipes only around its own approved case."""

from __future__ import annotations

import pytest

from services.cases.contract.operations.endings import AcceptNotice, CloseCase
from services.cases.contract.operations.map_layers import (
    GetCasePictureAccess,
    GetCasePipes,
    GetLayerMap,
    GetWmsAccess,
    ListMapLayers,
    RemoveMapLayer,
    SaveWmsLayer,
    StartLayerImport,
)
from services.cases.contract.types.case import CaseView
from services.cases.contract.types.map_layers import LayerObject
from services.cases.map_layers.operations import reading
from services.chassis.messages import Actor
from tests.storage.cases.desk import Desk
from tests.storage.cases.map_layers.layers import AREAS, PIPES, begun, imported, pipe, place
from tests.storage.cases.people import (
    ADMINISTRATOR,
    CASEWORKER,
    EDITOR,
    FIRM,
    OTHER_STAFF,
    STRANGER,
    TRAINING,
)
from tests.support.map_layers import at, square

BOX = GetLayerMap(bounds=(*at(-150, -150), *at(150, 150)))
NEIGHBOUR = ADMINISTRATOR.model_copy(update={"utility": TRAINING})
WMS = SaveWmsLayer(name="WMS", kind="pipes", wms_layers="vann", connection="sealed")


def names(desk: Desk, actor: Actor = CASEWORKER) -> set[str]:
    return {each.properties.name for each in desk.ask(BOX, actor).features}


def accepted(desk: Desk) -> CaseView:
    case = desk.assigned(properties=place())
    return desk.ask(AcceptNotice(case_id=case.case_id), CASEWORKER)


def test_staff_get_their_utilitys_objects_in_a_box(
    desk: Desk, monkeypatch: pytest.MonkeyPatch
) -> None:
    layer = imported(desk, pipe(0, "a"), pipe(100, "b"), pipe(200, "far"), **PIPES)
    imported(desk, LayerObject(paths=[square(0, 0, 900)], name="zone"), **AREAS)
    assert (names(desk), names(desk, OTHER_STAFF)) == ({"a", "b", "zone"}, set())
    assert (layer.objects, layer.bounds) == (3, pytest.approx((*at(-500, 0), *at(500, 200))))
    assert desk.refused(BOX, EDITOR).code == "RoleMissing"
    monkeypatch.setattr(reading, "MAX_OBJECTS", 1)
    assert (names(desk), desk.ask(BOX, CASEWORKER).too_many) == ({"zone"}, [layer.layer_id])


def test_the_old_layer_remains_until_an_import_finishes(desk: Desk) -> None:
    layer = imported(desk, pipe(0, "old"), **PIPES)
    terms = {**PIPES, "layer_id": layer.layer_id}
    first, late = (begun(desk, pipe(0, name), **terms) for name in ("new", "late"))
    assert (desk.swept("purge_map_imports"), names(desk)) == (0, {"old"})
    assert desk.refused(first, NEIGHBOUR).code == "MapLayerNotFound"
    seen = {"seen": layer.version}
    assert desk.ask(first.model_copy(update=seen), ADMINISTRATOR).code == layer.code
    assert desk.refused(late.model_copy(update=seen), ADMINISTRATOR).code == "Overtaken"
    desk.later(hours=2)
    assert desk.refused(late, ADMINISTRATOR).code == "MapLayerNotFound"
    assert [desk.swept("purge_map_imports") for _ in range(3)] == [1, 1, 0]
    assert names(desk) == {"new"}


def test_only_its_administrator_changes_a_layer(desk: Desk) -> None:
    layer = imported(desk, pipe(0), **PIPES)
    remove = RemoveMapLayer(layer_id=layer.layer_id)
    for request in (remove, WMS, StartLayerImport(**AREAS)):
        assert desk.refused(request, CASEWORKER).code == "RoleMissing"
    assert desk.refused(remove, NEIGHBOUR).code == "MapLayerNotFound"
    for terms, code in ((PIPES, "name_taken"), ({**AREAS, **dict(remove)}, "kind_changed")):
        [error] = desk.refused(StartLayerImport(**terms), ADMINISTRATOR).errors
        assert error.code == f"layer_{code}"
    desk.ask(remove, ADMINISTRATOR)
    assert (desk.ask(ListMapLayers(), CASEWORKER).items, names(desk)) == ([], set())


def test_a_firm_gets_pipes_cut_at_the_limit_and_the_access_is_logged(desk: Desk) -> None:
    imported(desk, pipe(30, "near"), pipe(51, "outside"), **PIPES)
    imported(desk, LayerObject(paths=[square(0, 0, 10)]), **AREAS)
    case = accepted(desk)
    [found] = desk.ask(GetCasePipes(case_id=case.case_id), FIRM).features
    ends = [pytest.approx(at(east, 30), abs=5e-6) for east in (-40, 40)]
    assert (found.properties.name, found.geometry.coordinates) == ("near", ends)
    logged = (f"case:{case.case_id}", FIRM.user_id, {"map_layer": "Ledninger", "map_objects": 1})
    assert desk.recorded("pipes_viewed") == [logged]
    assert (desk.look(case).sees_pipes, case.sees_pipes) == (True, False)


def test_a_firm_cannot_read_pipes_outside_its_own_approved_cases(desk: Desk) -> None:
    imported(desk, pipe(0), **PIPES)
    wms = desk.ask(WMS, ADMINISTRATOR)
    ended, running = accepted(desk), accepted(desk)
    desk.ask(CloseCase(case_id=ended.case_id, reason="Utgår", sure=True), CASEWORKER)
    suspended = FIRM.model_copy(update={"firm_approved": False})
    for case, actor, code in (
        (desk.draft(properties=place()), FIRM, "PipesNotAvailable"),
        (desk.assigned(properties=place()), FIRM, "PipesNotAvailable"),
        (desk.decided(properties=place()), FIRM, "PipesNotAvailable"),
        (ended, FIRM, "PipesNotAvailable"),
        (running, suspended, "PipesNotAvailable"),
        (running, STRANGER, "CaseNotFound"),
    ):
        picture = GetCasePictureAccess(case_id=case.case_id, layer_id=wms.layer_id, number=0)
        for request in (GetCasePipes(case_id=case.case_id), picture):
            assert desk.refused(request, actor).code == code
    for staff_only in (BOX, GetWmsAccess(layer_id=wms.layer_id)):
        assert desk.refused(staff_only, FIRM).code == "RoleMissing"
    assert desk.recorded("pipes_viewed") == []


def test_the_server_chooses_a_firms_pictures(desk: Desk) -> None:
    pipes = desk.ask(WMS, ADMINISTRATOR)
    areas = desk.ask(WMS.model_copy(update=AREAS), ADMINISTRATOR)
    case = accepted(desk)
    first = GetCasePictureAccess(case_id=case.case_id, layer_id=pipes.layer_id, number=0)
    bounds = desk.ask(first, FIRM).bounds
    assert bounds == pytest.approx((*at(-35.3, -35.3), *at(35.3, 35.3)), abs=5e-6)
    assert desk.ask(GetCasePipes(case_id=case.case_id), FIRM).pictures == [bounds]
    for change in ({"number": 1}, {"layer_id": areas.layer_id}):
        assert desk.refused(first.model_copy(update=change), FIRM).code == "MapLayerNotFound"
    assert [facts["map_picture"] for *_, facts in desk.recorded("pipes_viewed")] == [1]
    assert desk.ask(GetWmsAccess(layer_id=areas.layer_id), CASEWORKER).connection == "sealed"
    assert "sealed" not in desk.ask(ListMapLayers(), ADMINISTRATOR).model_dump_json()
