"""A utility's colour and logo, as its letters carry them."""

from __future__ import annotations

import base64
from io import BytesIO

from PIL import Image

from services.chassis.logging import logger
from services.identity.contract.types.utilities import Theme

log = logger(__name__)
COLOURS: dict[Theme, str] = {
    "furu": "#2a5d3f",
    "lyng": "#6d3a72",
    "hav": "#0d5c63",
    "tegl": "#8c3524",
    "skifer": "#3f4a56",
}
"""The accent of each theme in the portals' stylesheet. The layout has that of `fjord`."""
LOGO_PIXELS = (480, 144)
"""300 dpi in the letter. Every letter stores a copy."""
MAX_PIXELS = 25_000_000


def brand(theme: Theme, logo: str) -> dict[str, str]:
    """Return `colour` and `logo` (a PNG in base64), unless they are the defaults."""
    found = {"colour": COLOURS.get(theme, ""), "logo": logo and _reduced(logo)}
    return {name: value for name, value in found.items() if value}


def _reduced(logo: str) -> str:
    """Return a small PNG, or nothing: a damaged logo must not block the letters."""
    try:
        picture = Image.open(BytesIO(base64.b64decode(logo)), formats=("PNG", "JPEG", "WEBP"))
        if picture.width * picture.height > MAX_PIXELS:
            return ""
        small, file = picture.convert("RGBA"), BytesIO()
    except OSError, SyntaxError, ValueError, Image.DecompressionBombError:
        log.warning("logo_unreadable")
        return ""
    small.thumbnail(LOGO_PIXELS)
    paper = Image.alpha_composite(Image.new("RGBA", small.size, "white"), small).convert("RGB")
    paper.quantize(64).save(file, "PNG", optimize=True)
    return base64.b64encode(file.getvalue()).decode()
