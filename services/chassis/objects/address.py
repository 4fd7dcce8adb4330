"""Open the store at an address: `folder:/path` or `s3://ACCESS:SECRET@host:port/bucket`.

`NEW then OLD` opens both, while the files are moved from the old one to the new.
"""

from __future__ import annotations

from pathlib import Path

from services.chassis.objects.folder import FolderStore
from services.chassis.objects.moving import MovingStore
from services.chassis.objects.port import ObjectStore
from services.chassis.objects.s3_address import S3Address

MOVING = " then "


def store_from(address: str, *, create: bool = True) -> ObjectStore:
    """Open the object store at an address. With `create`, a missing bucket is created on first use.

    The old bucket of a move is never created: a mistyped name would look like a finished move.
    Raises ValueError for an invalid address, without quoting it, as it may contain a secret.
    """
    present, moving, former = address.partition(MOVING)
    if moving:
        return MovingStore(store_from(present, create=create), store_from(former, create=False))
    if address.startswith("folder:"):
        path = Path(address.removeprefix("folder:"))
        if not path.is_absolute():
            raise ValueError("an object store's folder must be an absolute path")
        return FolderStore(path)
    parsed = S3Address.parse(address)
    from services.chassis.objects.s3 import S3Store

    return S3Store(parsed, create=create)
