"""The persons whom a life's shieldings protect, written from docs/behaviour/journal.md."""

from __future__ import annotations

import re

from services.cases.contract.operations.dialogue import SendMessage
from services.chassis.transport.topology import SERVICES
from services.documents.contract.operations import (
    CompleteUpload,
    GetDocument,
    ListDocuments,
    StartUpload,
)
from services.documents.contract.parts import part_key
from services.documents.inspector.inspect_files import inspect_next_file
from services.documents.store.files import objects
from tests.architecture.checks.routes import endpoints
from tests.support.attentive import SURE
from tests.support.inputs.pdf import pdf_tall_report
from tests.support.markers import text_of

LISTS = (
    *("/api/v1/cases", "/api/v1/cases?shared=true", "/saker", "/"),
    *("/api/v1/feed", "/api/v1/properties/4601-164-123"),
)
OF_ONE_CASE = re.compile(r"/(api/v1/cases|saker)/\{case_id\}(/(?!events)[a-z-]+)?")
"""Files are read one by one, since a bundle has the applicant's decision too."""


def add_entry(town, case_id, filename="brev.pdf", confirmed=SURE, **entry):
    """Add a document as staff, and return its id."""
    pdf = pdf_tall_report(1)
    file = {"filename": filename, "size": len(pdf), "kind": "ANNET"}
    start = StartUpload(case_id=case_id, **file, entry=entry, confirmed=confirmed)
    upload_id = town.call("staff", start).upload_id
    objects().put(part_key(upload_id, 1), [pdf], len(pdf))
    document_id = town.call("staff", CompleteUpload(upload_id=upload_id)).document_id
    town.portal.work(inspect_next_file)
    town.settle()
    return document_id


def read_cases(town, who, case_ids):
    """Return each response about the cases by path, and each file by its letter, record or name."""
    routes = {x.path for x in endpoints(town.portal.routes) if x.method == "GET"}
    paths = [x.format(case_id=y) for x in routes if OF_ONE_CASE.fullmatch(x) for y in case_ids]
    responses = {path: town.get(who, path) for path in sorted({*LISTS, *paths})}
    assert max(each.status_code for each in responses.values()) < 500
    found = {path: each.text for path, each in responses.items()}
    for case_id in case_ids:
        if responses[f"/api/v1/cases/{case_id}/documents"].is_success:
            for each in town.call(who, ListDocuments(case_id=case_id)).items:
                file = town.get(who, f"/api/v1/documents/{each.document_id}/content")
                text = f"{file.headers.get('content-disposition')} {text_of(file.content)}"
                name = each.letter or each.record or "file"
                found[name] = f"{found.get(name, '')} {' '.join(text.split())}"
    return found


def mail_about(town, case_ids):
    rows = town.portal.sql("notify", 'SELECT case_id, "values" FROM delivery')
    return str([values for case_id, values in rows if case_id in case_ids])


def is_in_force(town, entry):
    return town.call("staff", GetDocument(document_id=entry)).shielding.in_force


def relay_until_in_force(town, entry):
    """With all relays paused, run one at a time. Later events still wait when this returns."""
    portal = town.portal
    for service in SERVICES * 10:
        if is_in_force(town, entry):
            return
        portal.paused = {*SERVICES} - {service}
        portal.deliver(service)
        portal.paused = {*SERVICES}
    raise AssertionError("the shielding never came into force")


def resume_relays(town):
    town.portal.paused = set()
    for service in SERVICES:
        town.portal.deliver(service)


class Persons:
    def __init__(self, life):
        self.life, self._mentions, self._checked = life, 0, None

    def correspond(self, is_short):
        """Add a letter from somebody, and a reply to them."""
        life = self.life
        name, on = life.model.write("correspondent", "staff", is_short=is_short), life.town.case_id
        sender = {"correspondent": str(name)}
        name.entry = add_entry(life.town, on, journal_type="I", title="Tips", **sender)
        add_entry(life.town, on, f"Svar {name}.pdf", journal_type="U", title="Svar", **sender)
        life.reload()

    def mention(self, name, case_id):
        text = f"Vi har snakket med {name} i dag."
        self.life.do(
            "staff", SendMessage(case_id=case_id, kind="notice", text=text, confirmed=SURE)
        )
        self._mentions += 1

    def shield(self, name, is_paused):
        """Shield the entry with the name, and look for it as soon as that is confirmed."""
        life, town = self.life, self.life.town
        town.portal.paused = {*SERVICES} if is_paused else set()
        life.shield(name.entry)
        if is_paused:
            assert not is_in_force(town, name.entry), "confirmed before it applies"
            assert town.get("a", f"/api/v1/documents/{name.entry}").status_code == 404
            relay_until_in_force(town, name.entry)
        assert is_in_force(town, name.entry)
        self._checked = None
        self.check()
        resume_relays(town)
        life.reload()

    def check(self):
        """Read the case and its related cases, if the persons or where they may be have changed."""
        life, model = self.life, self.life.model
        protected = {x for x in model.persons if model.is_hidden_from_firms(x)}
        case_ids = [life.town.case_id, *(each.case_id for each in life.project.followers)]
        firms = sorted({"a", model.applicant, *model.parties})
        state = (
            protected,
            firms,
            self._mentions,
            [(x.kind, x.phase) for x in life.project.followers],
        )
        if not protected or model.is_disposed or state == self._checked:
            return
        self._checked = state
        assert not protected & model.found_in(mail_about(life.town, case_ids)), "a name in a mail"
        for who in firms:
            hidden = {x for x in protected if not model.is_own_correction(who, x)}
            for where, text in read_cases(life.town, who, case_ids).items():
                is_applicants = where == "decision" and who in ("a", model.applicant)
                assert is_applicants or not hidden & model.found_in(text), f"{who}: {where}"
