"""The form that changes how an import file is read.

It carries the file in hidden fields, so the user need not choose it again and the server stores
nothing.
"""

from __future__ import annotations

import base64
import gzip
import zlib
from typing import Any

from anyio import to_thread

from gateway.platform.limits.body_allowance import FORM_LIMIT
from gateway.ui.forms import PostedForm, validate
from services.chassis.messages.tables import TableOptions

FIELD_CHARACTERS = 500_000
"""Characters per hidden field; the form parser rejects fields over 1 MiB."""
GZIP = b"\x1f\x8b"
SOURCE = ("sheet", "encoding", "header_line")


async def file_of(form: PostedForm) -> bytes:
    """Return the uploaded file, else the one in the hidden fields, else empty bytes."""
    return await form.content("file") or await to_thread.run_sync(_unpack, form.all("kept"))


def _unpack(fields: list[str]) -> bytes:
    try:
        content = base64.b64decode("".join(fields), validate=True)
        if not content.startswith(GZIP):
            return content
        unpacker = zlib.decompressobj(zlib.MAX_WBITS | 16)
        content = unpacker.decompress(content, FORM_LIMIT)
    except ValueError, zlib.error:
        return b""
    return content if unpacker.eof else b""


async def carried(content: bytes) -> list[str]:
    """Return the values of the hidden fields that carry the file."""
    text = base64.b64encode(await to_thread.run_sync(gzip.compress, content, 6)).decode()
    return [text[at : at + FIELD_CHARACTERS] for at in range(0, len(text), FIELD_CHARACTERS)]


def options_of(form: PostedForm) -> TableOptions:
    """Return the user's table options from the form. Raises InvalidRequest.

    A new sheet, encoding or header row resets the choices that depend on it.
    """
    values: dict[str, Any] = {}
    for name in SOURCE:
        if form.text(name):
            values[name] = form.text(name)
        if _differs(form, name):
            return validate(TableOptions, values)
    mapping = {name.removeprefix("column."): form.text(name) for name in _column_fields(form)}
    return validate(TableOptions, {**values, "mapping": mapping})


def is_changed(form: PostedForm) -> bool:
    """Return whether any choice differs from what the page showed."""
    shown = (x.removeprefix("shown.") for x in form.names() if x.startswith("shown."))
    return any(_differs(form, name) for name in {*shown, *_column_fields(form)})


def _column_fields(form: PostedForm) -> list[str]:
    return [name for name in form.names() if name.startswith("column.")]


def _differs(form: PostedForm, name: str) -> bool:
    return form.text(name) != form.text(f"shown.{name}")
