"""Everything written on a case is journalled, and is disposed of only after it is archived."""

from __future__ import annotations

from importlib import import_module

import pytest

from services.cases.contract.operations.orders import CompleteOrder
from services.documents.contract.operations.access_requests import (
    AddRequestedDocuments,
    AnswerAccessRequest,
    DecideDisclosures,
    RegisterAccessRequest,
)
from tests.storage.lives import promises
from tests.storage.lives.life import DAYS


def live(life):
    life.extend()
    life.opinion()
    life.note()
    life.transfer("b")
    life.approve()
    life.order("b", "tapping", DAYS[0])
    life.end_order(life.case.orders[0], CompleteOrder)
    request = {
        "request_id": life.call("staff", RegisterAccessRequest(subject="Søknaden")).request_id
    }
    entry = life.entries[0].document_id
    life.call("staff", AddRequestedDocuments(**request, document_ids=[entry]))
    life.call("staff", DecideDisclosures(**request, decisions={entry: {"disclosure": "released"}}))
    life.do("staff", AnswerAccessRequest(**request))


def records(life):
    return [(x.journal_type, x.title) for x in life.town.entries()[3:] if x.record]


def test_extensions_opinions_transfers_orders_and_access_requests_are_journalled(life):
    live(life)
    order = life.case.orders[0].number
    assert records(life) == [
        ("U", "Lengre saksbehandlingstid"),
        ("X", "Intern uttalelse"),
        ("U", "Saken er overført til et annet foretak"),
        ("I", f"Bestilling {order}"),
        ("U", f"Bestilling {order} er utført"),
        ("X", "Svar på innsynskrav INN-2027-1"),
    ]


def test_an_upgrade_adds_them_once(life):
    live(life)
    migration = import_module("services.cases.migrations.cases_0065_withheld_text")
    expected, portal = records(life), life.town.portal
    portal.sql("documents", "DELETE FROM document WHERE source <> 'application'")
    for _ in range(2):
        portal.sql("documents", "UPDATE access_request SET is_journalled = DEFAULT")
        portal.sql("cases", migration.QUEUE_JOURNALS)
        portal.sql("cases", "DELETE FROM journal_backlog")  # release 0.3 is still running
        portal.sweep("restate_journals")
        portal.sweep("journal_access_requests")
        assert records(life) == expected


@pytest.mark.parametrize(
    "promise", ["archive_has_everything", "audit_log_is_readable", "disposal_reaches_every_service"]
)
def test_disposal(life, promise):
    live(life)
    life.end()
    life.dispose()
    getattr(promises, promise)(life)
