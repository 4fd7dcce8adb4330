"""Checks of the object store: a write and read, and the bucket's region."""

from __future__ import annotations

import os
from collections.abc import Iterator

from deploy.doctor.check import Problem
from services.chassis.ids import new_id
from services.chassis.objects import NoSuchObject, ObjectStore, StoreFailed, store_from
from services.chassis.objects.address import MOVING
from services.chassis.objects.s3_address import S3Address
from services.chassis.objects.s3_client import CLIENT_ERRORS, connect, translate

PREFIX = "doctor-probe"
CONTENT = b"Written and deleted by the doctor."
BUNDLED_HOST = "s3:8333"


def check_store() -> Iterator[Problem]:
    """Check each store that OBJECT_STORE names. A missing bucket is not created."""
    for number, address in enumerate(os.environ["OBJECT_STORE"].split(MOVING)):
        try:
            store = store_from(address, create=False)
        except ValueError:
            yield Problem("invalid_address")
            continue
        except OSError:
            yield Problem("no_folder", {"store": address})
            continue
        bucket = S3Address.parse(address) if address.startswith("s3:") else None
        name = f"{bucket.host}/{bucket.bucket}" if bucket else address
        try:
            if bucket and (actual := _other_region(bucket)):
                values = {"store": name, "configured": bucket.region, "actual": actual}
                yield Problem("other_region", values)
            elif not _round_trip(store):
                yield Problem("altered", {"store": name})
        except StoreFailed as failure:
            yield Problem(failure.reason, {"store": name, "code": failure.code})
        if bucket and bucket.host == BUNDLED_HOST and number == 0:
            yield Problem("not_durable", level="warning")


def _round_trip(store: ObjectStore) -> bool:
    """Write, list, read and delete a small object."""
    key = f"{PREFIX}/{new_id()}"
    store.put(key, [CONTENT], len(CONTENT))
    try:
        is_listed = key in [each.key for each in store.walk(PREFIX)]
        return is_listed and b"".join(store.get(key)) == CONTENT
    except NoSuchObject:
        return False
    finally:
        store.delete(key)


def _other_region(address: S3Address) -> str:
    """Return the bucket's actual region if it differs from the configured one."""
    try:
        connect(address).bucket_exists(address.bucket)
    except CLIENT_ERRORS as error:
        region = translate(error, address).region
        return region if region != address.region else ""
    return ""
