"""The pages and API routes that a switched-off module closes, as the features declare them.

The pages of single orders, incidents and problem reports stay open, because cases and messages link
to them. So do unsubscribe links, and the invoice basis that a billing system has yet to collect.
"""

from __future__ import annotations

from collections.abc import Collection
from fnmatch import fnmatchcase

from gateway.platform.manifests import manifests

_CLOSED = [entry for each in manifests() for entry in each.modules.items()]
_OPEN = [pattern for each in manifests() for pattern in each.always_open]


def is_served(link: str, modules_off: Collection[str]) -> bool:
    """Return whether a local link, with any query or fragment, works without these modules."""
    path = link.partition("#")[0].partition("?")[0]
    closed = (x for module, patterns in _CLOSED if module in modules_off for x in patterns)
    is_closed = any(fnmatchcase(path, each) for each in closed)
    return not is_closed or any(fnmatchcase(path, each) for each in _OPEN)
