"""Object store failures, which are counted for the alarm `ObjectStoreFails`."""

from __future__ import annotations

from typing import Literal, get_args

from prometheus_client import Counter

from services.chassis.logging import logger

log = logger(__name__)
Reason = Literal["denied", "full", "wrong_region", "no_bucket", "certificate", "unavailable"]
FAILURES = Counter("object_store_failures", "Requests that OBJECT_STORE failed", ["reason"])
for _reason in get_args(Reason):
    FAILURES.labels(_reason)  # a series must start at 0 for `increase` to see the first failure


class StoreFailed(OSError):
    """The store is misconfigured, full or down. A retry is safe.

    `code` is the server's error code or an exception's name, and contains no secret. `region` is
    the bucket's region, if the server named it.
    """

    def __init__(self, reason: Reason, code: str, region: str = "") -> None:
        super().__init__(f"OBJECT_STORE failed: {reason} ({code})")
        self.reason, self.code, self.region = reason, code, region


def report(failure: StoreFailed) -> StoreFailed:
    """Count and log the failure, and return it for raising."""
    FAILURES.labels(failure.reason).inc()
    log.error(
        "object_store_failed", setting="OBJECT_STORE", reason=failure.reason, code=failure.code
    )
    return failure
