"""Operations that maintain the price list, read the invoice basis and waive charges."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from datetime import date, datetime, timedelta
from typing import Literal

from services.cases.catalogue.orders import order_kinds
from services.cases.contract.operations.fees import (
    AddPrice,
    CorrectInvoiceLine,
    GetInvoiceBasis,
    GetPriceList,
    ListOwnInvoiceLines,
    RemovePrice,
    WaiveInvoiceLine,
)
from services.cases.contract.types.enums import Texts
from services.cases.contract.types.fees import (
    WASTED_TRIP,
    InvoiceBasis,
    InvoiceLine,
    InvoiceLineCredited,
    InvoiceLineNotFound,
    PricedItem,
    PriceList,
    PriceNotFound,
    PriceView,
)
from services.cases.domain.deadlines import local_day
from services.cases.fees import charges, store
from services.cases.fees.model import FeeLine, Price
from services.cases.fees.rules import WASTED_TRIP_TITLE, case_item, order_item, with_vat
from services.cases.model import Case
from services.cases.store import case_types
from services.chassis.db import cursors
from services.chassis.db.cursors import paginate
from services.chassis.db.work import Work
from services.chassis.ids import new_id
from services.chassis.messages import FieldError, InvalidRequest
from services.chassis.norway import add_months, start_of_day


def get_price_list(_request: GetPriceList, work: Work) -> PriceList:
    return _price_list(work)


def add_price(request: AddPrice, work: Work) -> PriceList:
    """Add a price. Raises InvalidRequest for an unknown item, a past day or one with a price."""
    if request.item not in _titles(work):
        raise InvalidRequest(errors=[FieldError(field="item", code="price_item_unknown")])
    if request.applies_from < local_day(work.now):
        raise InvalidRequest(errors=[FieldError(field="applies_from", code="price_backdated")])
    utility = work.actor.utility
    price = request.model_dump(include={"item", "amount_ore", "vat_percent"})
    price["kommunenr"] = request.kommunenr or ""
    applies_at = max(start_of_day(request.applies_from), work.now)
    prices = store.list_prices(work.session, utility) if applies_at > work.now else []
    key = request.item, price["kommunenr"], applies_at
    if any((each.item, each.kommunenr, each.applies_at) == key for each in prices):
        raise InvalidRequest(errors=[FieldError(field="applies_from", code="price_planned")])
    named = {"id": new_id(), "utility": utility, "set_by": work.actor.name}
    store.put_price(work.session, applies_at=applies_at, **named, **price)
    facts = {**price, "day": request.applies_from.isoformat()}
    work.record("price_added", chain=f"utility:{utility}", facts=facts)
    return _price_list(work)


def remove_price(request: RemovePrice, work: Work) -> PriceList:
    """Remove a planned price. Raises PriceNotFound."""
    price = store.remove_planned(work.session, work.actor.utility, request.price_id, work.now)
    if price is None:
        raise PriceNotFound
    day = local_day(price.applies_at).isoformat()
    facts = {"item": price.item, "amount_ore": price.amount_ore, "day": day}
    work.record("price_removed", chain=f"utility:{price.utility}", facts=facts)
    return _price_list(work)


def get_invoice_basis(request: GetInvoiceBasis, work: Work) -> InvoiceBasis:
    """Return a page of a period's lines, and its sums. Raises InvalidRequest."""
    until = request.until or local_day(work.now)
    return _invoice_basis(request, work, request.since or until.replace(day=1), until)


def list_own_invoice_lines(request: ListOwnInvoiceLines, work: Work) -> InvoiceBasis:
    """Return the caller's firm's lines, without staff's reasons and the client's name.

    Both can have been shielded since. Raises InvalidRequest.
    """
    until = request.until or local_day(work.now)
    found = _invoice_basis(request, work, request.since or add_months(until, -12), until)
    hidden = {"reason": "", "client": ""}
    return found.model_copy(update={"items": [x.model_copy(update=hidden) for x in found.items]})


def _invoice_basis(
    request: GetInvoiceBasis | ListOwnInvoiceLines, work: Work, since: date, until: date
) -> InvoiceBasis:
    if until < since:
        raise InvalidRequest(errors=[FieldError(field="until", code="invoice_period_backwards")])
    end = start_of_day(until + timedelta(days=1))
    period = store.in_period(work.actor, start_of_day(since), end)
    after = cursors.read_time(request.cursor)
    rows = store.page_lines(work.session, period, after, request.limit + 1)
    shown, cursor = paginate(
        rows, request.limit, lambda last: cursors.write(last[0].at, last[0].id)
    )
    sums = [(with_vat(ore, vat), n) for ore, vat, n in store.count_amounts(work.session, period)]
    return InvoiceBasis(
        since=since,
        until=until,
        items=[_line(line, credit_id) for line, credit_id in shown],
        next=cursor,
        amount_ore=sum(fee.amount_ore * lines for fee, lines in sums),
        vat_ore=sum(fee.vat_ore * lines for fee, lines in sums),
    )


def waive_invoice_line(request: WaiveInvoiceLine, work: Work) -> InvoiceLine:
    """Credit a charge and return the credit. Raises InvoiceLineNotFound, InvoiceLineCredited."""
    line = store.find_charge(work.session, work.actor.utility, request.line_id)
    if line is None:
        raise InvoiceLineNotFound
    if not charges.credit(work, line, request.reason, cause="waived"):
        raise InvoiceLineCredited
    number = line.order_number or line.case_number
    facts = {"number": number, "amount_ore": line.amount_ore, "reason": request.reason}
    work.record("fee_waived", chain=f"utility:{line.utility}", facts=facts)
    return _line(store.get_credit(work.session, line.id), None)


def correct_invoice_line(request: CorrectInvoiceLine, work: Work) -> InvoiceLine:
    """Raises InvoiceLineNotFound, and InvalidRequest for a charge that is corrected or undone."""
    line = store.find_charge(work.session, work.actor.utility, request.line_id)
    if line is None:
        raise InvoiceLineNotFound
    case = work.session.get(Case, line.case_id, with_for_update={"of": Case})
    if case is None:  # lost in a restore, which has credited the line
        raise InvalidRequest(errors=[FieldError(field="amount_ore", code="line_corrected")])
    is_applicants = request.to_applicant or case.applicant.is_person
    changed = {"amount_ore": request.amount_ore}
    changed |= charges.applicant_as_payer(case) if is_applicants else {}
    if request.to_applicant and line.kind == "order":
        store.set_payer(work.session, case, line.order_number)
    if not charges.charge_again(work, line, request.reason, **changed):
        raise InvalidRequest(errors=[FieldError(field="amount_ore", code="line_corrected")])
    facts = request.model_dump(include={"amount_ore", "reason"})
    facts["number"] = line.order_number or line.case_number
    work.record("fee_corrected", chain=f"utility:{line.utility}", facts=facts)
    return _line(store.get_credit(work.session, line.id), None)


def _titles(work: Work) -> dict[str, Texts]:
    types = case_types.list_newest(work.session, work.actor.utility, work.now)
    return {
        **{case_item(each.definition.code): each.definition.title for each in types},
        **{order_item(kind): each.label for kind, each in order_kinds().items()},
        WASTED_TRIP: WASTED_TRIP_TITLE,
    }


def _price_list(work: Work) -> PriceList:
    prices = store.list_prices(work.session, work.actor.utility)
    return PriceList(
        items=[
            PricedItem(
                item=item,
                title=title,
                prices=list(_price_views([each for each in prices if each.item == item], work.now)),
            )
            for item, title in _titles(work).items()
        ]
    )


def _price_views(latest_first: Sequence[Price], now: datetime) -> Iterator[PriceView]:
    current = {each.kommunenr: each for each in reversed(latest_first) if each.applies_at <= now}
    for price in latest_first:
        other: Literal["planned", "earlier"] = "planned" if price.applies_at > now else "earlier"
        yield PriceView(
            **with_vat(price.amount_ore, price.vat_percent).model_dump(),
            price_id=price.id,
            applies_at=price.applies_at,
            set_by=price.set_by,
            state="current" if price in current.values() else other,
            kommunenr=price.kommunenr,
        )


def _line(line: FeeLine, credit_id: str | None) -> InvoiceLine:
    return InvoiceLine(
        **with_vat(line.amount_ore, line.vat_percent).model_dump(),
        line_id=line.id,
        date=local_day(line.at),
        kind=line.kind,
        item=line.item,
        title=line.title,
        case_id=line.case_id,
        case_number=line.case_number,
        order_number=line.order_number,
        firm_name=line.firm_name,
        firm_orgnr=line.firm_orgnr,
        postal_address=line.postal_address,
        client=line.client,
        property=line.place,
        kommunenr=line.kommunenr,
        own_reference=line.own_reference,
        credits=line.credits,
        reason=line.reason,
        credited_by=credit_id,
    )
