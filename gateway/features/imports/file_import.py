"""Imports users and firms from a spreadsheet, with translated error messages per row."""

from __future__ import annotations

import base64
from contextlib import suppress
from dataclasses import dataclass

from pydantic import BaseModel

from gateway.features.imports.opened_table import open_table
from gateway.features.imports.table_layout import TableLayout, explained_facts
from gateway.platform.limits.body_allowance import MEBIBYTE
from gateway.platform.problem import field_message
from gateway.platform.refusals import BodyTooLarge
from gateway.platform.rpc import RemoteRefusal
from gateway.platform.session import Caller
from services.chassis.i18n import Language
from services.chassis.messages import FieldError, InvalidRequest
from services.chassis.messages import Request as ServiceRequest
from services.chassis.messages.tables import ColumnSpec, TableOptions
from services.chassis.tables import NoTable
from services.identity.contract.errors import UnreadableFile
from services.identity.contract.operations.firm_import import ImportFirms
from services.identity.contract.operations.user_import import ImportUsers
from services.identity.contract.types.firm_import import FirmImportLine, FirmImportReport
from services.identity.contract.types.import_columns import FIRM_COLUMNS, USER_COLUMNS
from services.identity.contract.types.user_import import ImportLine, ImportReport, LineProblem


class ExplainedProblem(LineProblem):
    """A row's validation error with a message in the caller's language."""

    message: str


class ExplainedLine(ImportLine):
    """A row of a user import with translated error messages."""

    problems: list[ExplainedProblem]  # type: ignore[assignment]  # a list is invariant; this narrows


class ExplainedReport(ImportReport):
    """The outcome of each row of a user import or its dry run."""

    lines: list[ExplainedLine]  # type: ignore[assignment] # narrows an invariant list
    layout: TableLayout | None = None


class ExplainedFirmLine(FirmImportLine):
    """A row of a firm import with translated error messages."""

    problems: list[ExplainedProblem]  # type: ignore[assignment] # narrows an invariant list


class ExplainedFirmReport(FirmImportReport):
    """The outcome of each row of a firm import or its dry run."""

    lines: list[ExplainedFirmLine]  # type: ignore[assignment] # narrows an invariant list
    layout: TableLayout | None = None


@dataclass(frozen=True)
class FileImport[Report: (ImportReport, FirmImportReport), Explained: BaseModel]:
    """An import operation, its columns, and its report with translated messages."""

    operation: type[ServiceRequest[Report]]
    explained: type[Explained]
    spec: ColumnSpec
    labels: str
    """The prefix of the text keys that label the import's fields."""

    async def run(
        self, caller: Caller, content: bytes, options: TableOptions, *, dry_run: bool
    ) -> Explained:
        """Import the file, or do a dry run.

        Raises InvalidRequest for an empty file, BodyTooLarge, UnreadableFile, or the service's
        error.
        """
        if not content:
            raise InvalidRequest(errors=[FieldError(field="file", code="missing")])
        if len(content) > MEBIBYTE:
            raise BodyTooLarge(limit=MEBIBYTE)
        opened = None
        with suppress(NoTable):  # the service reports it
            opened = await open_table(caller, content, self.spec, options)
            options = options.model_copy(update={"mapping": opened.chosen})
        layout = opened.layout if opened else None
        encoded = base64.b64encode(content).decode()
        values = {"content": encoded, "dry_run": dry_run, "options": options}
        try:
            report = (await caller.call(self.operation.model_validate(values))).model_dump()
        except RemoteRefusal as refusal:
            if refusal.code != UnreadableFile.__name__:
                raise
            facts = explained_facts(refusal.facts, layout, self.labels, caller.language)
            raise UnreadableFile(**facts) from None
        if opened and not dry_run:
            await opened.remember(caller)
        for line in report["lines"]:
            line["problems"] = [_explain(each, caller.language) for each in line["problems"]]
        return self.explained.model_validate({**report, "layout": layout})


USERS = FileImport(ImportUsers, ExplainedReport, USER_COLUMNS, "import.column.")
FIRMS = FileImport(ImportFirms, ExplainedFirmReport, FIRM_COLUMNS, "firm_import.column.")


def _explain(problem: dict[str, object], language: Language) -> dict[str, object]:
    return {**problem, "message": field_message(FieldError.model_validate(problem), language)}
