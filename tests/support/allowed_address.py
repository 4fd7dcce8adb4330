"""The private address to which the tests' portals may send webhooks and WMS requests."""

from __future__ import annotations

import json
from functools import cache

from deploy.local.ports import assign


@cache
def allowed_address() -> tuple[str, int]:
    """Return the host and port for this test process's receiver.

    The port is unbound between tests, so it is on a loopback address that no portal uses.
    """
    return "127.0.0.2", assign(("receiver",), {}, ())["receiver"]


def allowing_settings() -> dict[str, str]:
    """Return the settings with which a portal accepts that address."""
    origins = ["http://{}:{}".format(*allowed_address())]
    return {"WEBHOOK_TARGETS": json.dumps({"utility": origins, "firms": origins})}
