"""The archive's settings page."""

from __future__ import annotations

import pytest

from services.documents.contract.archive import ArchiveSettingsView
from services.documents.contract.operations.archive import GetArchiveSettings
from tests.unit.gateway.people import SIGRID, by_cookie


@pytest.mark.anyio
@pytest.mark.parametrize("transport", ["folder", "fiks-io"])
async def test_migrating_old_cases_through_fiks_io_is_discouraged(staff_client, bus, transport):
    bus.open_session("arne", SIGRID.model_copy(update={"roles": {"archivist"}}), "operator")
    empty = dict.fromkeys(ArchiveSettingsView.model_fields.keys() - {"municipalities"}, "")
    bus.answer(
        GetArchiveSettings, ArchiveSettingsView(**empty | {"since": None, "transport": transport})
    )
    page = await staff_client.get("/arkiv/oppsett", headers=by_cookie("arne"))
    assert ("en eksport av de gamle sakene" in page.text) == (transport == "fiks-io")
