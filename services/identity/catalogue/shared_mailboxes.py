"""Detection of shared mailboxes such as `post@` and `info@`."""

from __future__ import annotations

import re
from functools import lru_cache
from pathlib import Path

import yaml

_FILE = Path(__file__).with_name("shared_mailboxes.yaml")
_SPLIT = re.compile(r"[.\-_+\d]")


@lru_cache(maxsize=1)
def words() -> frozenset[str]:
    """Return the local parts (before the @) that indicate a shared mailbox."""
    return frozenset(yaml.safe_load(_FILE.read_text("utf-8")))


def is_shared(email: str) -> bool:
    """Return whether an address is a shared mailbox: `post@` or `info2@`, but not `per.post@`."""
    before = email.partition("@")[0].casefold()
    return before in words() or _SPLIT.split(before, maxsplit=1)[0] in words()
