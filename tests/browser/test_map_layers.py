"""Layers are imported and shown to staff and a firm, and an area triggers a question."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

import pytest
from playwright.sync_api import expect

from deploy.local.description import Description
from tests.browser.conftest import NewWindow, Window
from tests.browser.maps import SIZES, canvas, look, pixels
from tests.browser.test_form_editor import LABEL, group, save, start_type
from tests.journeys.cases import received
from tests.journeys.conftest import FIRM_ADMIN, STAFF
from tests.journeys.forms import PROPERTY
from tests.journeys.visitor import Visitor
from tests.support.allowed_address import allowed_address
from tests.support.map_layers import (
    WMS_COLOUR,
    at,
    collection,
    corner,
    feature,
    serving_wms,
    square,
)
from tests.support.waiting import until

WATER = (0x0B, 0x57, 0xD0)
PIPES = collection(
    feature("LineString", [at(-400, 15), at(400, 15)], TEMA="VL", DIM=150, MATERIAL="<b>SJK"),
    feature("LineString", [at(-400, 70), at(400, 70)], TEMA="SP", DIM=200, MATERIAL="PVC"),
)
ZONE = collection(feature("Polygon", [square(200, 0, 50)], navn="Brønn"))


@pytest.fixture
def administrator(testbed: Description) -> Iterator[Visitor]:
    """Log in as the administrator, and remove the tests' layers afterwards."""
    with Visitor(testbed, "operator", compares=False) as visitor:
        visitor.log_in(*STAFF["administrator"])
        yield visitor
        for layer in visitor.get("/operator/map-layers")["items"]:
            visitor.request_json("DELETE", f"/operator/map-layers/{layer['layer_id']}")


def upload(window: Window, content: bytes) -> None:
    file: Any = {"name": "lag.geojson", "mimeType": "application/geo+json", "buffer": content}
    window.page.get_by_label("Fil", exact=True).set_input_files(file)
    window.press("Les inn filen")


def test_staff_see_all_pipes_and_a_firm_those_around_its_case(
    new_client: NewWindow, testbed: Description, administrator: Visitor
) -> None:
    staff = new_client("operator", viewport=SIZES[1])
    staff.log_in(*STAFF["administrator"], at="/kartlag/fil")
    page = staff.page
    page.get_by_label("Navn").fill("Ledningsnett")
    page.get_by_label("Ledninger", exact=True).check()
    upload(staff, ZONE)
    expect(page.locator("#f-file-wrong")).to_contain_text("ingen linjer")
    look(page, "layer-file")
    upload(staff, PIPES)
    expect(page.locator("main")).to_contain_text("Objekter fra lag.geojson: 2")

    with serving_wms(allowed_address()) as wms:
        staff.open("/kartlag/wms")
        page.get_by_label("Navn", exact=True).fill("Stikkledninger")
        page.get_by_label("Ledninger", exact=True).check()
        page.get_by_label("Adresse til tjenesten").fill(f"{wms.origin}/wms")
        page.get_by_label("Lag i tjenesten").fill("vann")
        staff.press("Prøv og lagre")
        canvas(page).scroll_into_view_if_needed()
        until(lambda: pixels(page, WMS_COLOUR) and pixels(page, WATER), what="both layers")
        expect(page.locator(".map-legend")).to_contain_text("Spillvann, SP, 200 mm, PVC")
        assert wms.origin not in page.content()
        look(page, "layers-staff")
        page.get_by_role("checkbox", name="Ledningsnett").uncheck()
        until(lambda: not pixels(page, WATER), what="the layer turned off")

        case_id = received(testbed, "RORM", properties=[PROPERTY | corner(0, 0)])
        with Visitor(testbed, "operator") as caseworker:
            caseworker.log_in(*STAFF["caseworker"])
            caseworker.act(case_id, "accept_notice")
        firm = new_client(viewport=SIZES[0])
        firm.log_in(*FIRM_ADMIN, at=f"/saker/{case_id}")
        firm.press("Kart over arbeidsstedet")
        page, legend = firm.page, firm.page.locator(".map-legend")
        until(lambda: pixels(page, WMS_COLOUR) and pixels(page, WATER), what="the firm's pipes")
        expect(legend).not_to_contain_text("Spillvann")
        box = canvas(page).bounding_box()
        assert box
        canvas(page).click(position={"x": box["width"] / 2 + 45, "y": box["height"] / 2 - 25})
        expect(legend.get_by_role("status")).to_have_text("Vann, VL, 150 mm, <b>SJK")
        look(page, "layers-firm")
        wms.canned = (500, b"")
        _, layer = administrator.get("/operator/map-layers")["items"]
        picture = f"/operator/map-layers/{layer['layer_id']}/picture?bbox=5,60,6,61"
        assert administrator.refused("GET", picture) == (503, "MapServiceFailed")


def test_a_route_across_an_area_triggers_a_question(
    new_client: NewWindow, testbed: Description, administrator: Visitor
) -> None:
    terms = {"name": "Sikringssoner", "kind": "areas"}
    administrator.request_json(
        "POST", "/operator/map-layers/file", data=terms, files={"file": ZONE}
    )
    code = publish_type(new_client("operator"))
    route = "\n".join(f"{lat:.6f}, {lon:.6f}" for lon, lat in (at(0, 0), at(300, 0)))
    for scripts in (True, False):
        with Visitor(testbed) as client:
            client.log_in(*FIRM_ADMIN)
            case = client.post("/cases", {"type": code})
            saved = {
                "version": case["version"],
                "values": {"properties": [PROPERTY | corner(0, 0)]},
            }
            client.request_json("PATCH", f"/cases/{case['case_id']}/form", json=saved)
        firm = new_client(java_script_enabled=scripts, viewport=SIZES[0])
        firm.log_in(*FIRM_ADMIN, at=f"/saker/{case['case_id']}/skjema/details")
        page, question = firm.page, firm.page.get_by_label("Tiltak mot søl")
        expect(page.locator("#f-q_i_sonen")).to_contain_text("Nei.")
        if scripts:
            expect(question).to_be_hidden()
        firm.press("Skriv koordinater")
        page.locator("textarea[name=q_trase]").fill(route)
        page.click("button[name=go][value=next]")
        expect(page.locator("#f-q_i_sonen")).to_contain_text("Ja.")
        question.fill("Absorbent på stedet")
        if scripts:
            look(page, "layer-question")
        page.click("button[name=go][value=next]")
        page.wait_for_url("**/oppsummering")
        expect(page.locator("main")).to_contain_text("Absorbent på stedet")


def publish_type(admin: Window) -> str:
    """Build a form with a route, an answer from the map and a question that depends on it."""
    admin.log_in(*STAFF["administrator"])
    code, page = start_type(admin), admin.page
    for label, kind in (("Trasé", "line"), ("I sonen?", "yes_no"), ("Tiltak mot søl", "text")):
        admin.press("Nytt spørsmål: Om saken")
        page.fill(LABEL, label)
        page.get_by_label("Type svar").select_option(kind)
        if kind == "line":
            page.locator('[name="q.required"][value=no]').check()
        elif kind == "yes_no":
            page.get_by_label("Kartlag som gir svaret").select_option(label="Sikringssoner")
            look(page, "layer-editor")
        else:
            group(admin, "Når skal det vises?").get_by_label("Bare ved visse svar").check()
            group(admin, "Vises når svaret er").get_by_label("Ja", exact=True).check()
        save(admin, label)
    admin.press("Se over og publiser")
    page.get_by_role("button", name="Publiser").click()
    expect(page.locator("main [role=status]")).to_contain_text("er publisert")
    return code
