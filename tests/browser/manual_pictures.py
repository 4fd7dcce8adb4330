"""Capture the manual's screenshots from a running demo (`make manual-pictures`).

Screenshots are in bokmål, with a description in each language. The suite does not run this.
"""

from __future__ import annotations

import io
from dataclasses import dataclass
from typing import Any

from PIL import Image

from gateway.settings import Portal
from gateway.ui.manual.shipped import FOLDER
from tests.browser.conftest import NewWindow
from tests.browser.test_axe import things  # noqa: F401 - a fixture
from tests.journeys.conftest import FIRM_ADMIN, STAFF

QUALITY = 55
AS_IT_IS: dict[str, Any] = {"animations": "allow", "caret": "initial"}
"""Screenshot options that stop Playwright from injecting styles, which the CSP forbids."""
SETTLES = 800
"""Milliseconds to wait for thumbnails to load."""


@dataclass(frozen=True)
class Shot:
    """A screenshot of a page, taken from the top of its main element."""

    name: str
    path: str
    who: tuple[str, str]
    portal: Portal = "contractor"
    width: int = 1000
    height: int = 560
    part: str = "main .wrap"


SHOTS = (
    Shot("katalog", "/katalog", FIRM_ADMIN),
    Shot("saker", "/saker", FIRM_ADMIN),
    Shot("mangelbrev", "/saker/{case}", FIRM_ADMIN, part="#mangler", height=700),
    Shot("bestill", "/saker/{built}/bestill?type=shut_off", FIRM_ADMIN),
    Shot("dokumentasjon", "/saker/{built}/dokumentasjon", FIRM_ADMIN, width=390, height=700),
    Shot("ko", "/?vis=alle", STAFF["caseworker"], "operator"),
    Shot("uke", "/bestillinger", STAFF["zone"], "operator", height=640),
    Shot("hendelse", "/hendelser/{incident}", STAFF["duty"], "operator", width=390, height=700),
)


def test_capture_each_screenshot(new_client: NewWindow, things: dict[str, str]) -> None:  # noqa: F811 - that fixture
    for shot in SHOTS:
        somebody = new_client(shot.portal, viewport={"width": shot.width, "height": 900})
        somebody.log_in(*shot.who)
        somebody.open(shot.path.format(**things))
        somebody.page.wait_for_timeout(SETTLES)
        seen = somebody.page.locator(shot.part).first.screenshot(**AS_IT_IS)
        picture = Image.open(io.BytesIO(seen)).convert("RGB")
        picture = picture.crop((0, 0, picture.width, min(shot.height, picture.height)))
        picture.save(FOLDER / "pictures" / f"skjerm-{shot.name}.webp", quality=QUALITY, method=6)
