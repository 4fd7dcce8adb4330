"""Every route that shows a part of a case is in the audit log."""

from __future__ import annotations

import re
from datetime import timedelta

from services.chassis import clock

READS = "SELECT count(*) FROM audit WHERE tag IN ('case_opened', 'document_read')"
OF_NOTIFY = ("/notification", "/varsler/", "/failed-deliveries", "/public-notice")
"""Routes about a case's notifications, which have none of its content."""


def count_reads(town):
    return sum(town.portal.sql(service, READS)[0][0] for service in ("cases", "documents"))


def test_every_route_that_reads_a_case_logs_it(life, reader, monkeypatch):
    life.ask_owner("a")
    life.approve()
    life.order("a", "tapping", clock.today() + timedelta(days=14))
    ids = {name: values[0] for name, values in life.ids.items()} | {"secret": life.links()[-1]}
    monkeypatch.setattr("services.chassis.db.reads.INTERVAL", timedelta(days=-1))
    routes = [x for x in reader.routes if x.count("{") == 1 and not any(y in x for y in OF_NOTIFY)]
    routes = [x for x in routes if "{case_id}" in x or "{order_id}" in x or x == "/eier/{secret}"]

    logged = {}
    for route in routes:
        for who in ("staff", "a"):
            before = count_reads(life.town)
            if life.town.get(who, route.format(**ids)).status_code == 200:
                logged[who, route] = count_reads(life.town) > before

    assert len(logged) > 40
    assert [read for read, is_logged in logged.items() if not is_logged] == []


def test_each_recipient_of_an_owners_link_is_a_reader_of_its_own(life):
    for address in ("en@liv.example", "to@liv.example"):
        life.ask_owner("staff", address)
        for _ in range(2):
            life.town.shown(f"/eier/{life.links()[-1]}", "public")

    log = life.town.shown(f"/sporing?service=cases&stream=tries&chain=case:{life.town.case_id}")
    assert re.findall(r"Eierens lenke \((\S+)\)", log) == ["to•••@liv.example", "en•••@liv.example"]


def test_the_case_pages_audit_link_shows_who_opened_a_file(life):
    town = life.town
    town.get("a", f"/api/v1/documents/{town.entries()[0].document_id}/content")
    page = town.get("staff", f"/saker/{town.case_id}?utvid").text
    [link] = re.findall(r'href="(/sporing\?[^"]+)"', page)
    entries = town.get("staff", link.replace("&amp;", "&")).text.partition("<tbody>")[2]
    assert "Fil åpnet" in entries
