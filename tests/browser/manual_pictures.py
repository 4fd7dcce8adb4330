"""Capture the screenshots of the portals' help pages and of `docs/` (`make manual-pictures`).

They are taken in bokmål, from the full demo. The suite does not run this.
"""

from __future__ import annotations

import io
from collections.abc import Iterator
from dataclasses import dataclass
from typing import Any

import pytest
from PIL import Image

from deploy.local.description import Description
from deploy.local.paths import ROOT
from deploy.local.testbed import Testbed
from gateway.settings import Portal
from gateway.ui.manual.shipped import FOLDER
from tests.browser.conftest import NewWindow
from tests.browser.test_axe import things  # noqa: F401 - a fixture
from tests.journeys.conftest import FIRM_ADMIN, STAFF

pytestmark = pytest.mark.timeout(900)
QUALITY, DOCS_QUALITY = 55, 70
AS_IT_IS: dict[str, Any] = {"animations": "allow", "caret": "initial"}
"""Screenshot options that stop Playwright from injecting styles, which the CSP forbids."""
SETTLES = 800
"""Milliseconds to wait for thumbnails to load."""


@dataclass(frozen=True)
class Shot:
    """A screenshot of a page, taken from the top of the element that `part` selects."""

    name: str
    path: str
    who: tuple[str, str]
    portal: Portal = "contractor"
    width: int = 1000
    height: int = 560
    part: str = "main .wrap"


HELP = (
    Shot("katalog", "/katalog", FIRM_ADMIN),
    Shot("saker", "/saker", FIRM_ADMIN),
    Shot("mangelbrev", "/saker/{case}", FIRM_ADMIN, part="#mangler", height=700),
    Shot("bestill", "/saker/{built}/bestill?type=shut_off", FIRM_ADMIN),
    Shot("dokumentasjon", "/saker/{built}/dokumentasjon", FIRM_ADMIN, width=390, height=700),
    Shot("ko", "/?vis=alle", STAFF["caseworker"], "operator", part="main"),
    Shot("uke", "/bestillinger", STAFF["zone"], "operator", height=640),
    Shot("hendelse", "/hendelser/{incident}", STAFF["duty"], "operator", width=390, height=700),
)
PHONE: dict[str, Any] = {"width": 390, "height": 780, "part": "body"}
DESK: dict[str, Any] = {"width": 1280, "height": 800, "part": "body"}
DOCS = (
    Shot("contractor", "/saker", FIRM_ADMIN, **PHONE),
    Shot("one-page-form", "/saker/ny/VMAL/rask", FIRM_ADMIN, **PHONE),
    Shot("case-form", "/saker/{draft}/skjema/work", FIRM_ADMIN, **DESK),
    Shot("firm-case", "/saker/{case}", FIRM_ADMIN, **DESK),
    Shot("order", "/saker/{built}/bestill?type=shut_off", FIRM_ADMIN, **DESK),
    Shot("operator", "/?vis=alle", STAFF["caseworker"], "operator", **DESK),
    Shot("staff-case", "/saker/{case}", STAFF["caseworker"], "operator", **DESK),
    Shot("property", "/eiendommer/4601-41-132", STAFF["caseworker"], "operator", **DESK),
    Shot("access-request", "/innsyn/nytt", STAFF["caseworker"], "operator", **DESK),
    Shot("incident", "/hendelser/{incident}", STAFF["duty"], "operator", **PHONE),
    Shot("checklist", "/oppsett/klart", STAFF["administrator"], "operator", **DESK),
    Shot("form-editor", "/katalog/DISP/rediger", STAFF["administrator"], "operator", **DESK),
    Shot("reports", "/rapporter", STAFF["administrator"], "operator", **DESK),
)


@pytest.fixture(scope="module")
def testbed() -> Iterator[Description]:
    with Testbed(settings={"DEMO": "full"}) as system:
        yield system.here


def test_capture_each_screenshot(new_client: NewWindow, request: pytest.FixtureRequest) -> None:
    # Pages without an id come first, before the cases and notices of `things` appear on them.
    for shot in sorted((*HELP, *DOCS), key=lambda each: "{" in each.path):
        ids = request.getfixturevalue("things") if "{" in shot.path else {}
        picture = capture(shot, new_client, ids)
        if shot in HELP:
            picture.save(FOLDER / f"pictures/skjerm-{shot.name}.webp", quality=QUALITY, method=6)
        else:
            picture.save(ROOT / f"docs/images/{shot.name}.webp", quality=DOCS_QUALITY, method=6)


def capture(shot: Shot, new_client: NewWindow, ids: dict[str, str]) -> Image.Image:
    window = new_client(shot.portal, viewport={"width": shot.width, "height": 900})
    window.log_in(*shot.who)
    window.open(shot.path.format(**ids))
    window.page.wait_for_timeout(SETTLES)
    seen = window.page.locator(shot.part).first.screenshot(**AS_IT_IS)
    window.page.close()
    picture = Image.open(io.BytesIO(seen)).convert("RGB")
    return picture.crop((0, 0, picture.width, min(shot.height, picture.height)))
