"""Downloads of lists are logged, also with API keys. See docs/security-monitoring.md."""

from __future__ import annotations

import pytest

from services.cases.contract.operations.meters import ExportMeterSwaps
from services.identity.contract.operations.api_keys import CreateUtilityKey
from tests.storage.lives.test_meter_billing import accept, on_paper


@pytest.mark.parametrize(
    ("scope", "file"),
    [
        ("meters:manage", "operator/meter-exports/1.csv"),
        ("meters:manage", "operator/meter-exports/1.xlsx"),
        ("meters:manage", "operator/meter-register.xlsx"),
        ("fees:read", "operator/invoice-basis.csv"),
    ],
)
def test_a_key_with_only_the_lists_scope_downloads_it_and_is_logged(life, scope, file):
    accept(life, on_paper(life))
    life.call("staff", ExportMeterSwaps())
    key = life.call("staff", CreateUtilityKey(name="Faktura", scopes=[scope]))
    life.town.secrets["utility key"] = key.secret

    assert life.town.get("utility key", f"/api/v1/{file}").status_code == 200
    logged = "SELECT facts->>'file' FROM audit WHERE tag = 'list_exported'"
    assert life.town.portal.sql("identity", logged) == [(file,)]
