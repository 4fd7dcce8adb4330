"""Assembly of an upload's parts into one local file."""

from __future__ import annotations

import hashlib
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from typing import BinaryIO

from services.chassis.objects import Stored
from services.documents.store.files import objects, staging_file

CHUNK = 256 * 1024


@contextmanager
def assembled(parts: Sequence[str]) -> Iterator[tuple[BinaryIO, Stored]]:
    """Join the parts in a temporary file and yield it with its size and SHA-256.

    Raises NoSuchObject if a part is missing.
    """
    with staging_file() as file:
        digest, size = hashlib.sha256(), 0
        for part in parts:
            for chunk in objects().get(part):
                digest.update(chunk)
                size += len(chunk)
                file.write(chunk)
        file.flush()
        yield file, Stored(size, digest.hexdigest())


def chunks_of(file: BinaryIO) -> Iterator[bytes]:
    """Yield the file's content in chunks, from the start."""
    file.seek(0)
    while chunk := file.read(CHUNK):
        yield chunk
