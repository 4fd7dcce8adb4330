"""The S3 library's client, and the translation of its exceptions."""

from __future__ import annotations

from collections.abc import Callable

import urllib3
from minio import Minio
from minio.error import MinioException, S3Error
from urllib3.exceptions import HTTPError, SSLError

from services.chassis.objects.failures import Reason, StoreFailed
from services.chassis.objects.s3_address import S3Address

CONNECT_SECONDS = 3
READ_SECONDS = 30
CONNECTIONS = 32
"""Size of one process's connection pool to the S3 server."""
CLIENT_ERRORS = (MinioException, HTTPError)
_REASONS: dict[str, Reason] = {
    "AccessDenied": "denied",
    "AllAccessDisabled": "denied",
    "InvalidAccessKeyId": "denied",
    "RequestTimeTooSkewed": "denied",
    "SignatureDoesNotMatch": "denied",
    "QuotaExceeded": "full",  # Ceph's code for a full quota
    "XMinioAdminBucketQuotaExceeded": "full",
    "XMinioStorageFull": "full",
    "AuthorizationHeaderMalformed": "wrong_region",
    "IllegalLocationConstraintException": "wrong_region",
    "InvalidLocationConstraint": "wrong_region",
    "PermanentRedirect": "wrong_region",
    "NoSuchBucket": "no_bucket",
}


def connect(address: S3Address) -> Minio:
    """Create an S3 client without opening a connection."""
    client = Minio(
        address.host,
        access_key=address.access,
        secret_key=address.secret,
        secure=address.secure,
        region=address.region,
        http_client=urllib3.PoolManager(
            timeout=urllib3.Timeout(connect=CONNECT_SECONDS, read=READ_SECONDS),
            maxsize=CONNECTIONS,
            retries=urllib3.Retry(
                total=2, redirect=False, backoff_factor=0.2, status_forcelist=[502, 503]
            ),
        ),
    )
    styles: dict[str, Callable[[], None]] = {
        "virtual": client.enable_virtual_style_endpoint,
        "path": client.disable_virtual_style_endpoint,
    }
    if address.style:
        styles[address.style]()
    return client


def translate(error: Exception, address: S3Address) -> StoreFailed:
    """Convert one of `CLIENT_ERRORS` to a StoreFailed with the matching reason."""
    if isinstance(error, S3Error):
        code, region = error.code or "", error.response.headers.get("x-amz-bucket-region", "")
        is_elsewhere = region not in ("", address.region)
        reason = "wrong_region" if is_elsewhere else _REASONS.get(code, "unavailable")
        return StoreFailed(reason, code, region)
    cause = getattr(error, "reason", None) or error
    reason = "certificate" if isinstance(cause, SSLError) else "unavailable"
    return StoreFailed(reason, type(cause).__name__)
