"""The source files of the static assets: the project's own and those from npm packages."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from pathlib import Path

Sources = Mapping[str, bytes]

ROOT = Path(__file__).resolve().parents[2]
VENDOR = Path(__file__).parent / "vendor"
"""The npm package files shipped in a wheel or sdist (see `deploy/build_hook.py`)."""
PACKAGES = VENDOR if VENDOR.exists() else ROOT / "node_modules"
OWN = Path(__file__).parent / "static"
THEME = "@digdir/designsystemet-theme/brand/digdir.css"
INTER_EXTENDED = "@fontsource-variable/inter/files/inter-latin-ext-wght-normal.woff2"
COMPONENTS = "@digdir/designsystemet-css/dist/src"
# The design system components that the pages use, in the order that its index file lists them.
BASE = ("base", "paragraph")
PARTS = ("data-size-workaround", "button", "list", "details", "input", "table")
BUNDLED = PACKAGES / ".bundled"
"""The output folder of `build.mjs`, with the bundled scripts and the main font."""
PLAIN_SCRIPTS = ("boot.js", "offline.js")
"""Classic scripts, served unbundled: the check for module support, and the service worker."""
OWN_STYLES = (
    "fonts", "frame", "elements", "forms", "lists", "case", "dialogue", "people", "security",
    "duty", "viewer", "firm-case", "wizard", "notices", "jobs", "patterns", "small", "themes",
    "print",
)  # fmt: skip
STAFF_STYLES = (
    "staff",
    "standard-texts",
    "today",
    "search",
    "queue",
    "workbench",
    "case-rules",
    "access-requests",
    "wording",
)
"""The parts of `staff.css`, which only the operator portal loads."""
_COMMENT = re.compile(rb"/\*.*?\*/", re.DOTALL)


def sources() -> Sources:
    """Return every asset's content by name.

    Raises FileNotFoundError if npm packages are missing.
    """
    return {
        "portal.css": b"\n".join(_styles()),
        "staff.css": b"\n".join(_own_style(name) for name in STAFF_STYLES),
        "map.css": _own_style("map") + _own_style("property"),
        "reports.css": _own_style("reports"),
        "redaction.css": _own_style("redaction"),
        "reference.css": _own_style("reference"),
        "quick-form.css": _own_style("quick-form"),
        "type-editor.css": _own_style("type-editor"),
        "editor.css": _own_style("editor"),
        **{file.name: file.read_bytes() for file in sorted(BUNDLED.iterdir())},
        "wording.js": (OWN / "js/unbundled/wording.js").read_bytes(),
        "htmx.js": (PACKAGES / "htmx.org/dist/htmx.min.js").read_bytes(),
        "inter-ext.woff2": (PACKAGES / INTER_EXTENDED).read_bytes(),
        "favicon.svg": (OWN / "favicon.svg").read_bytes(),
        **{icon.name: icon.read_bytes() for icon in sorted(OWN.glob("icon-*.png"))},
        **{name: (OWN / "js" / name).read_bytes() for name in PLAIN_SCRIPTS},
    }


def icon_source(name: str) -> str:
    """Return the SVG source of an Aksel icon. Raises FileNotFoundError for an unknown name."""
    return (PACKAGES / f"@navikt/aksel-icons/dist/svg/{name}.svg").read_text(encoding="utf-8")


def _styles() -> Iterator[bytes]:
    yield b"@layer ds.theme, ds.base, ds.components, portal;"
    yield (PACKAGES / THEME).read_bytes().replace(b'@charset "UTF-8";', b"")
    yield _layer("ds.base", BASE)
    yield _layer("ds.components", PARTS)
    for name in OWN_STYLES:
        yield _own_style(name)


def _own_style(name: str) -> bytes:
    rules = _COMMENT.sub(b"", (OWN / "css" / f"{name}.css").read_bytes())
    return b"@layer portal {\n" + rules + b"}"


def _layer(layer: str, parts: tuple[str, ...]) -> bytes:
    body = b"\n".join((PACKAGES / COMPONENTS / f"{part}.css").read_bytes() for part in parts)
    return f"@layer {layer} {{\n".encode() + body + b"\n}"
