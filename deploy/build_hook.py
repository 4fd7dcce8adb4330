"""Hatch build hook: put the built front end into the wheel and the sdist.

Building from a checkout needs Node.js; building from an sdist does not.
"""

import sys
from pathlib import Path
from typing import Any

from hatchling.builders.hooks.plugin.interface import BuildHookInterface

VENDOR = "gateway/ui/vendor"
SERVED = (
    ".bundled/*",
    "htmx.org/dist/htmx.min.js",
    "@digdir/designsystemet-css/dist/src/*.css",
    "@digdir/designsystemet-theme/brand/digdir.css",
    "@fontsource-variable/inter/files/inter-latin-ext-wght-normal.woff2",
    "@navikt/aksel-icons/dist/svg/*.svg",
)
"""The files in `node_modules` that the gateway serves."""
SHIPPED_PACKAGES = (
    *("htmx.org", "@digdir/*", "@fontsource-variable/*", "@navikt/*", "ol", "rbush", "quickselect"),
    *("prosemirror-*", "orderedmap", "rope-sequence", "w3c-keyname"),
    *("markdown-it", "entities", "linkify-it", "mdurl", "punycode.js", "uc.micro"),
    *("@zxing/library", "ts-custom-error"),
)
"""The npm packages that are served or bundled, whose licences must be included."""


class FrontEndHook(BuildHookInterface[Any]):
    """Hatch finds this class through `pyproject.toml`."""

    def initialize(self, version: str, build_data: dict[str, Any]) -> None:
        """Build the front end if necessary, and add it to the distribution."""
        root = Path(self.root)
        if (root / VENDOR).exists() or version == "editable":
            return
        sys.path.insert(0, self.root)
        from deploy.local import frontend

        frontend.ensure()
        packages = root / "node_modules"
        for pattern in (*SERVED, *(f"{name}/LICEN[CS]E*" for name in SHIPPED_PACKAGES)):
            for file in packages.glob(pattern):
                build_data["force_include"][str(file)] = f"{VENDOR}/{file.relative_to(packages)}"
