"""A firm's overview over HTTP: filters, search, saved views, CSV export and unread changes."""

from __future__ import annotations

from collections.abc import Callable

from tests.journeys.visitor import Visitor
from tests.support import seeded

Staff = Callable[[str], Visitor]


def test_firm_finds_only_its_own_cases(
    firm_admin: Visitor, other_firm: Visitor, staff: Staff
) -> None:
    mark = f"Merke{seeded.word()}"
    case = firm_admin.post("/cases", {"type": "RORM", "title": mark})
    for q in (mark, mark.lower(), mark[:9]):
        found = firm_admin.get("/cases", params={"q": q, "status": "draft", "sort": "-updated"})
        assert [row["case_id"] for row in found["items"]] == [case["case_id"]], q
        for outsider in (other_firm, staff("caseworker")):
            assert outsider.get("/cases", params={"q": q})["items"] == []
    assert firm_admin.get("/overview")["drafts"] >= 1
    assert firm_admin.refused("GET", "/cases", params={"due": "soon"}) == (422, "InvalidRequest")

    file = firm_admin.request("GET", "/cases.csv", params={"q": mark})
    assert file.content.startswith(b"\xef\xbb\xbf")
    lines = file.content.decode("utf-8-sig").strip().split("\r\n")
    assert len(lines) == 2
    assert f";{mark};" in lines[1]
    assert mark.encode() not in other_firm.request("GET", "/cases.csv").content


def test_saved_view_is_stored_and_private(firm_admin: Visitor, other_firm: Visitor) -> None:
    name = f"Utkast {seeded.word(6)}"
    filters = {"status": ["draft"], "sort": "due"}
    kept = firm_admin.post("/saved-views", {"name": name, "filters": filters})
    assert name in [view["name"] for view in firm_admin.get("/saved-views")["items"]]
    address = f"/saved-views/{kept['view_id']}"
    assert other_firm.refused("DELETE", address) == (404, "ViewNotFound")
    firm_admin.request_json("DELETE", address)
    assert firm_admin.refused("DELETE", address) == (404, "ViewNotFound")


def test_marking_a_case_as_seen_requires_access(firm_admin: Visitor, other_firm: Visitor) -> None:
    case = firm_admin.post("/cases", {"type": "RORM"})
    firm_admin.post(f"/cases/{case['case_id']}/seen")
    seen = f"/cases/{case['case_id']}/seen"
    assert other_firm.refused("POST", seen, json={}) == (404, "CaseNotFound")
