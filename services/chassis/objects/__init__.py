"""The object store: an interface for bytes stored by key, with folder and S3 implementations."""

from services.chassis.objects.address import store_from
from services.chassis.objects.failures import StoreFailed
from services.chassis.objects.keys import (
    CONTENTS,
    LAST_BACKUP,
    LAST_DIAGNOSIS,
    LAST_RESTORE,
    UnsafeKey,
    content_key,
    hash_in,
)
from services.chassis.objects.moving import MovingStore
from services.chassis.objects.port import Listed, NoSuchObject, ObjectStore, Stored, WrongSize
from services.chassis.objects.stream import measure

__all__ = [
    "CONTENTS",
    "LAST_BACKUP",
    "LAST_DIAGNOSIS",
    "LAST_RESTORE",
    "Listed",
    "MovingStore",
    "NoSuchObject",
    "ObjectStore",
    "StoreFailed",
    "Stored",
    "UnsafeKey",
    "WrongSize",
    "content_key",
    "hash_in",
    "measure",
    "store_from",
]
