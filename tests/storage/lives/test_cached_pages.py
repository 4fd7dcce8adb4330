"""What a case page caches or leaves unwritten is still current."""

from __future__ import annotations

from services.cases.contract.operations.deficiencies import RequestInformation
from services.cases.contract.operations.handling import AssignCase
from services.cases.contract.operations.reading import ListCases
from services.cases.contract.operations.zones import SetZone


def test_a_new_zone_is_offered_at_once(life):
    path = f"/saker/{life.case.case_id}"
    assert "Nyhamna" not in life.town.shown(path)
    life.others.call(SetZone(code="nyhamna", name="Nyhamna", email="sone@vann.example"))

    assert "Nyhamna" in life.town.shown(path)


def test_a_case_is_marked_as_seen_only_when_it_has_news(life):
    on, path = {"case_id": life.case.case_id}, f"/saker/{life.case.case_id}"
    life.others.call(AssignCase(**on))
    life.others.call(RequestInformation(**on, missing=[{"text": "Hvor går ledningen?"}]))
    assert len(life.call("a", ListCases(news=True)).items) == 1

    life.town.get("a", path)
    seen = life.town.portal.sql("cases", "SELECT at FROM case_seen")
    life.town.get("a", path)
    assert life.call("a", ListCases(news=True)).items == []
    assert life.town.portal.sql("cases", "SELECT at FROM case_seen") == seen
