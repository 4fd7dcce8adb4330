"""An archive's import for `ARCHIVE=folder:`. It files messages like the Fiks IO stand-in's archive.

Filed messages are moved to the sandbox's folder and replayed at start-up, so numbers are stable.
"""

from __future__ import annotations

import asyncio
import logging
import shutil
from contextlib import suppress
from pathlib import Path

from .fiks import replies
from .fiks.records import CREATE, MESSAGE_FILE, UPDATE, Records, Refusal

SERIES = "VA"
"""The only `arkivdel` that the archive has. A message may also name none."""
POLL_SECONDS = 1.0
log = logging.getLogger(__name__)


class FolderImport:
    """Files the messages in `root`, answers them, and stores the filed ones in `filed`."""

    def __init__(self, root: Path, filed: Path) -> None:
        self._root, self._filed = root, filed
        self.records = Records(schemas=None)
        filed.mkdir(parents=True, exist_ok=True)
        earlier = sorted(filed.iterdir())
        self._count = len(earlier)
        for message in earlier:
            with suppress(Refusal):
                self._file(message)

    def import_waiting(self) -> None:
        """File and answer each waiting message, oldest first."""
        for message in sorted(self._root.glob("*/messages/*"), key=lambda m: m.stat().st_mtime):
            try:
                xml = self._file(message)
            except Refusal as refusal:
                _reply(message, refusal.kind, replies.error(refusal))
                shutil.rmtree(message)
            else:
                _reply(message, "kvittering", xml)
                self._count += 1
                shutil.move(message, self._filed / f"{self._count:08}")

    def _file(self, message: Path) -> bytes:
        files = {file.name: file for file in message.iterdir()}
        if b"<arkivmeldingOppdatering" in (message / MESSAGE_FILE).read_bytes():
            self.records.update(self.records.read(UPDATE, files))
            return b""
        root = self.records.read(CREATE, files)
        if (series := root.findtext("{*}mappe/{*}arkivdel/{*}kode", SERIES)) != SERIES:
            raise Refusal("ugyldigforespoersel", f"Arkivdelen {series} finnes ikke. Bruk {SERIES}.")
        folder, parts = None, []
        if (element := root.find("{*}mappe")) is not None:
            folder, is_new = self.records.file_folder(element)
            parts.append(replies.folder_filed(folder, is_new))
        if (element := root.find("{*}registrering")) is not None:
            parts.append(replies.entry_filed(*self.records.file_entry(element, folder, files)))
        return replies.receipt(parts)


async def continue_importing(root: Path, filed: Path) -> None:
    """Import from the folder until cancelled."""
    archive = await asyncio.to_thread(FolderImport, root, filed)
    while True:
        try:
            await asyncio.to_thread(archive.import_waiting)
        except OSError as error:
            log.warning("archive import failed: %s", error)
        await asyncio.sleep(POLL_SECONDS)


def _reply(message: Path, kind: str, xml: bytes) -> None:
    partial = message.parents[1] / "replies" / f"{message.name}.partial"
    partial.write_bytes(xml)
    partial.rename(partial.with_suffix(f".{kind}.xml"))
