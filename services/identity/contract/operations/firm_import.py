"""Firms a utility knows from before."""

from __future__ import annotations

from typing import ClassVar

from services.chassis.messages import Command
from services.chassis.messages.tables import TableOptions
from services.identity.contract.types.firm_import import FirmImportReport
from services.identity.contract.types.user_import import FileContent


class ImportFirms(Command[FirmImportReport]):
    """Import firms from a CSV file or a workbook (registrar).

    Columns by name, in any order: organisation number, name, municipality, phone, e-mail and
    professions. A dry run does and undoes it all. Each new one is told that it is in. Repeating it
    changes nothing. Refuses UnreadableFile.
    """

    seconds: ClassVar[float] = 30.0
    content: FileContent
    dry_run: bool = True
    options: TableOptions = TableOptions()
