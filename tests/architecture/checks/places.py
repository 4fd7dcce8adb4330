"""Find URLs and paths that are specific to one machine or network."""

from __future__ import annotations

import re

from tests.architecture.checks.sources import Source

_ADDRESS = re.compile(r"(?:https?|file|git\+\w+)://[^\s\"']+|--(?:extra-)?index-url|--find-links")
_HOME = re.compile(r"(?<![\w/.])/(?:home|Users)/\w+")


def addresses(source: Source) -> list[str]:
    """Report URLs in a lock file, which should hold only names, versions and hashes."""
    return [
        f"{source.path}:{number}: {match[0]}"
        for number, line in enumerate(source.text.splitlines(), 1)
        if (match := _ADDRESS.search(line))
    ]


def machine_paths(source: Source, checkout: str) -> list[str]:
    """Report paths to a home directory or to this checkout."""
    own = checkout if checkout.count("/") > 1 else None
    return [
        f"{source.path}:{number}: a path of one machine"
        for number, line in enumerate(source.text.splitlines(), 1)
        if _HOME.search(line) or (own and own in line)
    ]
