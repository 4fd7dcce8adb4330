"""An object store on S3, using only put, get, head, delete, ranges and list.

It does not rely on versioning, object lock or server-side hashes, which some servers lack.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from contextlib import contextmanager, suppress
from dataclasses import replace
from typing import BinaryIO, cast

from minio import Minio
from minio.commonconfig import ENABLED, Filter
from minio.error import S3Error
from minio.lifecycleconfig import AbortIncompleteMultipartUpload, LifecycleConfig, Rule

from services.chassis.logging import logger
from services.chassis.objects import keys
from services.chassis.objects.failures import StoreFailed, report
from services.chassis.objects.keys import safe
from services.chassis.objects.port import CHUNK, DAYS_TO_FINISH, Listed, NoSuchObject, Stored
from services.chassis.objects.s3_address import DEFAULT_REGION, S3Address
from services.chassis.objects.s3_client import CLIENT_ERRORS, connect, translate
from services.chassis.objects.stream import MeasuredChunks, Readable

log = logger(__name__)
PART = 8 * 1024 * 1024
"""Part size of multipart uploads; a 2 GiB object has 256 parts."""
_MISSING = {"NoSuchKey", "NoSuchObject", "NotFound"}
_PAST_THE_END = "InvalidRange"


class S3Store:
    """An S3 bucket. It is looked up on first use, so a process can start while S3 is down.

    With `create`, a missing bucket is created; on AWS only if the address names a region, because
    the default is in the USA.
    """

    def __init__(self, address: S3Address, *, create: bool) -> None:
        self._address, self._bucket = address, address.bucket
        self._create = create and bool(address.chosen_region or not address.is_aws)
        self._has_bucket = False
        self._connection = connect(address)

    def put(self, key: str, chunks: Iterable[bytes], size: int | None = None) -> Stored:
        """Upload an object, in parts if it is large."""
        measured = MeasuredChunks(chunks, size)
        with self._client() as client:
            client.put_object(
                self._bucket,
                safe(key),
                cast(BinaryIO, Readable(measured)),
                length=-1 if size is None else size,
                part_size=PART,
                num_parallel_uploads=1,  # each parallel upload holds a part in memory
            )
        return measured.stored

    def get(self, key: str, start: int = 0, length: int | None = None) -> Iterator[bytes]:
        """Stream an object's bytes from S3. Raises NoSuchObject."""
        reading = self._reading(safe(key), start, length)
        next(reading)  # sends the request, so that a missing object raises here
        return reading

    def head(self, key: str) -> Stored | None:
        """Return an object's size, or None if it does not exist."""
        with self._client() as client:
            try:
                found = client.stat_object(self._bucket, safe(key))
            except S3Error as problem:
                if problem.code in _MISSING:
                    return None
                raise
        return Stored(found.size or 0)

    def delete(self, key: str) -> None:
        """Delete an object; do nothing if it does not exist."""
        with self._client() as client:
            client.remove_object(self._bucket, safe(key))

    def walk(self, under: str = "", after: str = "") -> Iterator[Listed]:
        """Yield the objects below `under/` in key order, starting after the key `after`."""
        with self._client() as client:
            found = client.list_objects(
                self._bucket, prefix=keys.folder(under), recursive=True, start_after=after or None
            )
            for each in found:
                yield Listed(each.object_name, each.size, each.last_modified)

    def ensure_reachable(self) -> None:
        """Raise StoreFailed unless the server responds and the bucket exists."""
        with self._client() as client:
            if not client.bucket_exists(self._bucket):
                raise report(StoreFailed("no_bucket", "NoSuchBucket"))

    @contextmanager
    def _client(self) -> Iterator[Minio]:
        """Yield the client once the bucket exists, translating its exceptions to StoreFailed."""
        try:
            if not self._has_bucket:
                self._ensure_bucket()
                self._has_bucket = True
            yield self._connection
        except CLIENT_ERRORS as error:
            raise report(translate(error, self._address)) from None

    def _ensure_bucket(self) -> None:
        if self._find_bucket():
            return
        if not self._create:
            raise report(StoreFailed("no_bucket", "NoSuchBucket"))
        try:
            self._connection.make_bucket(self._bucket)
        except S3Error as problem:
            if problem.code not in {"BucketAlreadyOwnedByYou", "BucketAlreadyExists"}:
                raise
        with suppress(S3Error):  # set concurrently, or the server has no lifecycle rules
            self._connection.set_bucket_lifecycle(self._bucket, _drop_unfinished())

    def _find_bucket(self) -> bool:
        """Return whether the bucket exists, falling back to AWS's default region.

        Earlier releases created every AWS bucket in that region.
        """
        address = self._address
        try:
            return bool(self._connection.bucket_exists(self._bucket))
        except S3Error as error:
            failure = translate(error, address)
            is_in_default = (failure.reason, failure.region) == ("wrong_region", DEFAULT_REGION)
            if address.named_region or not (address.is_aws and is_in_default):
                raise
        log.warning("bucket_in_other_region", setting="OBJECT_STORE", region=DEFAULT_REGION)
        self._address = replace(address, named_region=DEFAULT_REGION)
        self._connection = connect(self._address)
        return True

    def _reading(self, key: str, start: int, length: int | None) -> Iterator[bytes]:
        if length == 0:
            if self.head(key) is None:
                raise NoSuchObject
            yield b""
            return
        with self._client() as client:
            try:
                answer = client.get_object(self._bucket, key, offset=start, length=length or 0)
            except S3Error as problem:
                if problem.code in _MISSING:
                    raise NoSuchObject from None
                if problem.code != _PAST_THE_END:
                    raise
                yield b""
                return
            try:
                yield b""
                yield from answer.stream(CHUNK)
            finally:
                answer.close()
                answer.release_conn()


def _drop_unfinished() -> LifecycleConfig:
    """Return a lifecycle rule that deletes incomplete multipart uploads, which no listing shows."""
    unfinished = AbortIncompleteMultipartUpload(days_after_initiation=DAYS_TO_FINISH)
    return LifecycleConfig(
        [
            Rule(
                ENABLED,
                rule_filter=Filter(prefix=""),
                rule_id="unfinished",
                abort_incomplete_multipart_upload=unfinished,
            )
        ]
    )
