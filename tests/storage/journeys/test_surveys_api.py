"""A firm validates, corrects and submits a survey file, which then appears on the map."""

from __future__ import annotations

from functools import partial
from typing import Any

import pytest

from tests.journeys.forms import plumbing_notice
from tests.journeys.test_main_job_api import accepted, draft
from tests.journeys.visitor import Visitor
from tests.support.surveys import EAST, NORTH, PLACE, kof, sosi
from tests.support.waiting import until


def checked(visitor: Visitor, filename: str, content: str, **form: str) -> Any:
    """Validate a survey file and return the result."""
    files = {"file": (filename, content.encode(), "application/octet-stream")}
    return visitor.request_json("POST", "/survey-checks", files=files, data=form)


def place(admin: Visitor, case_id: str) -> None:
    """Set the property's position to match the sample surveys."""
    (known, *_) = plumbing_notice()["properties"]
    properties = [{**known, "lat": PLACE[0], "lon": PLACE[1]}]
    version = admin.get(f"/cases/{case_id}")["version"]
    body = {"version": version, "values": {"properties": properties}}
    admin.request_json("PATCH", f"/cases/{case_id}/form", json=body)


def test_a_survey_is_checked_corrected_sent_and_shown(
    firm_admin: Visitor, other_firm: Visitor
) -> None:
    manholes = [("KUM", EAST, NORTH, 12.5), ("KUM", EAST + 4, NORTH, None)]
    faulty = checked(firm_admin, "innmåling.kof", kof(manholes, system=""))
    assert not faulty["ok"]
    assert faulty["objects"] == {"kum": 2, "ledning": 1}
    assert [(fault["line"], fault["code"]) for fault in faulty["faults"]] == [
        (None, "system_missing"),
        (4, "height_missing"),
    ]
    assert faulty["faults"][0]["message"].endswith("Vi har antatt EUREF89 UTM sone 32.")
    assert faulty["faults"][1]["message"] == "Punktet mangler høyde."

    case_id = draft(firm_admin)
    place(firm_admin, case_id)
    away = checked(firm_admin, "a.sos", sosi([("KUM", EAST + 9000, NORTH, 1.0)]), case_id=case_id)
    assert [fault["code"] for fault in away["faults"]] == ["far_away"]
    assert checked(firm_admin, "a.sos", sosi(), case_id=case_id)["ok"]

    document_id = firm_admin.upload(case_id, "innmåling.sos", sosi().encode(), "INNMALING")
    until(partial(accepted, firm_admin, document_id), what="inspection")
    survey = firm_admin.get(f"/documents/{document_id}")["survey"]
    assert (survey["ok"], survey["coordinate_system"]) == (True, "EPSG:25832")
    shown = firm_admin.get(f"/documents/{document_id}/geojson")
    lon, lat, _height = shown["features"][-1]["geometry"]["coordinates"]
    assert (lat, lon) == pytest.approx(PLACE, abs=1e-3)
    assert other_firm.refused("GET", f"/documents/{document_id}/geojson")[0] == 404


def test_invalid_survey_check_requests_are_rejected(
    firm_admin: Visitor, other_firm: Visitor
) -> None:
    empty = firm_admin.request("POST", "/survey-checks", data={"case_id": ""})
    assert empty.json()["errors"][0]["field"] == "file"
    wrong = {"file": ("plan.pdf", b"%PDF-1.7")}
    assert firm_admin.refused("POST", "/survey-checks", files=wrong)[1] == "FileTypeNotAllowed"
    large = {"file": ("a.sos", bytes(9 * 1024 * 1024))}
    assert firm_admin.refused("POST", "/survey-checks", files=large)[0] == 413
    foreign = {"files": {"file": ("a.sos", b".HODE\n")}, "data": {"case_id": draft(firm_admin)}}
    assert other_firm.refused("POST", "/survey-checks", **foreign)[0] == 404
