"""Staging a file of cases from an earlier system."""

from __future__ import annotations

import pytest

from gateway.features.imports.legacy_cases import stage_file
from gateway.platform.rpc import RemoteRefusal
from services.cases.contract.legacy_errors import UnreadableLegacyFile
from services.cases.contract.operations.legacy_cases import (
    DiscardLegacyRows,
    GetLegacyColumns,
    StageLegacyCases,
)
from services.cases.contract.types.legacy_cases import StagedRows
from services.chassis.messages import Nothing
from services.chassis.messages.tables import ColumnSpec, TableOptions
from tests.unit.gateway.people import SIGRID
from tests.unit.gateway.platform.test_streams import caller_of

pytestmark = pytest.mark.anyio


@pytest.fixture
async def stage(app, bus):
    bus.answer(GetLegacyColumns, ColumnSpec(headers={"number": ["nr"]}, required=["number"]))
    bus.answer(StageLegacyCases, StagedRows(new=2, changed=0, unchanged=0, without_number=[]))
    bus.answer(DiscardLegacyRows, Nothing())
    caller = await caller_of(app.state.gateway, bus, SIGRID)
    return lambda **how: stage_file(caller, b"nr;sted\n1;\n2;Kaien\n", TableOptions(), **how)


async def test_a_columns_example_is_its_first_value(stage):
    assert [each.example for each in (await stage()).layout.columns] == ["1", "Kaien"]


async def test_earlier_rows_are_discarded_only_when_another_file_is_staged(stage, bus):
    tried = await stage(replaces="a" * 64, dry_run=True)
    await stage(replaces=tried.upload)
    await stage(replaces="b" * 64)
    assert [each.request.upload for each in bus.of(DiscardLegacyRows)] == ["b" * 64]


async def test_only_an_unreadable_file_is_reported_as_one(stage, bus):
    for code, raised in (
        ("UnreadableLegacyFile", UnreadableLegacyFile),
        ("RoleMissing", RemoteRefusal),
    ):
        bus.answer(StageLegacyCases, RemoteRefusal(code, "invalid"))
        with pytest.raises(raised):
            await stage()
