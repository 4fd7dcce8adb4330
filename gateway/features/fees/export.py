"""The invoice basis as CSV. Its columns and codes are the same in every language."""

from __future__ import annotations

import csv
import io
from collections.abc import Sequence
from datetime import date
from decimal import Decimal

from fastapi import Response

from gateway.platform.formats.spreadsheet import BOM, MEDIA_TYPE, escape_formula
from gateway.platform.session import Caller
from services.cases.contract.operations.fees import MAX_LINES, GetInvoiceBasis, ListOwnInvoiceLines
from services.cases.contract.types.fees import InvoiceLine

TEXTS = (
    "line_id", "date", "kind", "item", "title", "case_number", "order_number", "firm_name",
    "firm_orgnr", "client", "property", "own_reference", "credits", "reason",
)  # fmt: skip
NUMBERS = ("amount", "vat_percent", "vat", "total")


async def export(
    caller: Caller,
    since: date | None,
    until: date | None,
    query: type[GetInvoiceBasis | ListOwnInvoiceLines] = GetInvoiceBasis,
) -> Response:
    """Return all of a period's lines as a file. Fails as a whole, never with a partial file."""
    basis = await caller.call(query(since=since, until=until, limit=MAX_LINES))
    lines = list(basis.items)
    while basis.next:
        basis = await caller.call(
            query(since=basis.since, until=basis.until, cursor=basis.next, limit=MAX_LINES)
        )
        lines += basis.items
    filename = f"fakturagrunnlag-{basis.since}-{basis.until}.csv"
    headers = {"Content-Disposition": f'attachment; filename="{filename}"'}
    return Response(as_csv(lines), media_type=MEDIA_TYPE, headers=headers)


def as_csv(lines: Sequence[InvoiceLine]) -> str:
    """Render lines in kroner. Formulas are escaped in text only, so that a credit is a number."""
    content = io.StringIO()
    writer = csv.writer(content, delimiter=";", lineterminator="\r\n")
    writer.writerow([*TEXTS, *NUMBERS, "kommunenr", "postal_address"])
    for line in lines:
        values = {**line.model_dump(mode="json"), "title": line.title["nb"]}
        texts = [escape_formula(values[name] or "") for name in TEXTS]
        amount, vat, total = map(_kroner, (line.amount_ore, line.vat_ore, line.total_ore))
        address = escape_formula(", ".join(line.postal_address.splitlines()))
        writer.writerow([*texts, amount, line.vat_percent, vat, total, line.kommunenr, address])
    return BOM + content.getvalue()


def _kroner(ore: int) -> str:
    return f"{Decimal(ore).scaleb(-2):.2f}".replace(".", ",")
