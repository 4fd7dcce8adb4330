"""A shielded person stays shielded; see docs/behaviour/journal.md#protected-persons."""

from __future__ import annotations

import json
from datetime import time, timedelta
from importlib import import_module
from io import BytesIO
from types import SimpleNamespace
from zipfile import ZipFile

import pytest

from services.cases.contract.operations.decisions import DecideCase, ProposeDecision
from services.cases.contract.operations.dialogue import SendMessage
from services.cases.contract.operations.drafts import CreateCase, RestoreDraft, SaveForm
from services.cases.contract.operations.handling import AssignCase
from services.cases.contract.operations.orders import CancelOrder, PlaceOrder
from services.cases.contract.operations.parties import AnswerInvitation, InviteParty
from services.cases.contract.operations.reading import GetCase, ListCases
from services.cases.contract.types.orders import WantedTime
from services.chassis import clock
from services.documents.contract.operations import (
    GetDocument,
    LiftShielding,
    RedactDocument,
    ShieldDocument,
    StartUpload,
)
from services.documents.contract.operations.journal import CorrectEntry, ListPublicJournal
from services.documents.inspector.inspect_files import inspect_next_file
from tests.storage.lives.other_cases import days
from tests.storage.lives.persons import LISTS, add_entry, mail_about, read_cases, resume_relays
from tests.storage.lives.promises import applicant_reads_its_case
from tests.storage.lives.town import ORGNRS
from tests.support.attentive import SURE
from tests.support.markers import text_of

TERMS = {"basis": "PERSONLIGE_FORHOLD", "reason": "Helse"}
CLIENT, REPORTER = "Eva Tveit", "Gunnhild Fjellanger"


def shield(life, entry, **more):
    return life.do("staff", ShieldDocument(document_id=entry, **TERMS, **more, confirmed=SURE))


def application(life, case):
    return life.others.entries(case)[0].document_id


def invite(life, case):
    invitation = InviteParty(case_id=case.case_id, orgnr=ORGNRS["b"], role="UTF", right="read")
    party = life.call("a", invitation).parties[-1]
    life.call("b", AnswerInvitation(party_id=party.party_id, accept=True))


def places(life, who, name, *cases):
    """Return where a firm reads the name, also by searching."""
    read = read_cases(life.town, who, [each.case_id for each in cases])
    hits = life.call(who, ListCases(q=name.split()[-1], shared=who == "b")).items
    return {where for where, text in read.items() if name in text} | {"search" for _ in hits}


def published(life):
    return life.town.portal.call(ListPublicJournal(utility="fjordby")).model_dump_json()


def asked(life, request):
    return [*life.town.refusal("staff", request.model_copy(update={"confirmed": []})).values()]


def test_a_firm_cannot_learn_who_reported_it(life):
    town, on = life.town, life.town.case_id
    report = {"journal_type": "I", "title": "Tips", "correspondent": REPORTER, "shield": TERMS}
    entry = add_entry(town, on, **report)
    reply = add_entry(town, on, journal_type="U", title="Svar", correspondent=REPORTER)
    reminder = {"journal_type": "U", "title": f"Purring til {REPORTER}"}
    add_entry(town, on, **reminder)
    assert places(life, "a", REPORTER, life.case) == set()
    assert REPORTER not in published(life)
    start = StartUpload(case_id=on, filename="a.pdf", size=9, kind="ANNET", entry=reminder)
    assert asked(life, start) == ["names_protected"]

    life.do("staff", LiftShielding(document_id=reply, reason="Uten navn i filen"))
    life.do(
        "staff",
        CorrectEntry(
            document_id=reply, title=f"Til {REPORTER}", reason="Tydeligere", confirmed=SURE
        ),
    )
    life.do("staff", LiftShielding(document_id=reply, reason="Uten navn i filen"))
    released = life.call("a", GetDocument(document_id=reply))
    assert (released.title, released.correspondent) == ("Til [Skjermet]", "[Skjermet]")
    assert REPORTER not in published(life)

    life.do("staff", LiftShielding(document_id=entry, reason="Samtykker"))
    assert town.get("a", f"/api/v1/cases/{on}/documents").text.count(REPORTER) == 4


@pytest.mark.parametrize("is_employee", [False, True])
@pytest.mark.parametrize("writes_first", [False, True])
def test_what_a_firm_wrote_does_not_show_who_reported_it(life, is_employee, writes_first):
    town = life.town
    name = life.case.contact.name if is_employee else REPORTER

    def mentions(reporter):
        case = town.submit("SAN", f"Ved {name}", description=f"Nabo {name} er varslet")
        on = {"case_id": case.case_id}
        report = {"journal_type": "I", "title": "Tips", "correspondent": reporter, "shield": TERMS}
        if not writes_first:
            add_entry(town, case.case_id, **report)
        life.call("a", SendMessage(**on, kind="notice", text=f"Er det {name}?"))
        life.others.decide(life.call("a", GetCase(**on)))
        details = {"description": f"Hos {name}", "on_site": f"{name} 98765432"}
        details |= {"dimension": "32 PE", "permit": "yes", "fee": "yes"}
        wanted = WantedTime(day=days(14), from_=time(8))
        order = PlaceOrder(**on, kind="tapping", details=details, wanted=wanted, confirmed=SURE)
        order_id = life.call("a", order).order_id
        life.call("a", CancelOrder(order_id=order_id, reason=f"{name} er bortreist"))
        if writes_first:
            add_entry(town, case.case_id, **report)
        read = read_cases(town, "a", [case.case_id])
        found = {x.replace(case.case_id, ""): y for x, y in read.items() if x not in LISTS}
        found["mail"] = mail_about(town, [case.case_id])
        return {where: text.count(name) for where, text in found.items()}

    assert mentions(name) == mentions("Per Annen")


@pytest.mark.parametrize("is_written_first", [False, True])
@pytest.mark.parametrize(
    ("text", "secret", "question"),
    [
        ("Ring Gunnhild\nFjellanger i dag", "Fjellanger", "names_protected"),
        ("Eieren ligger på\nsykehus etter slaget", "sykehus", "quotes_shielded"),
    ],
)
def test_a_line_break_hides_nothing_from_the_portal(life, text, secret, question, is_written_first):
    invite(life, life.case)
    message = SendMessage(**life.on, kind="notice", text=text, confirmed=SURE)
    life.do(
        "a", SendMessage(**life.on, kind="notice", text="Eieren ligger på sykehus etter slaget.")
    )
    quoted = life.others.entries(life.case)[-1].document_id
    if is_written_first:
        life.do("staff", message)
    shield(life, quoted)
    shield(
        life,
        add_entry(life.town, **life.on, journal_type="I", title="Tips", correspondent=REPORTER),
    )
    assert asked(life, message) == [question]
    life.do("staff", message)
    assert places(life, "b", secret, life.case) == set()


def test_a_sender_stays_protected_when_the_name_is_corrected(life):
    report = {"journal_type": "I", "title": "Tips", "correspondent": REPORTER, "shield": TERMS}
    entry = add_entry(life.town, **life.on, **report)
    add_entry(life.town, **life.on, journal_type="U", title=f"Svar til {REPORTER}")
    life.do("staff", CorrectEntry(document_id=entry, correspondent="Gunhild Fjell", reason="Feil"))
    assert places(life, "a", REPORTER, life.case) == set()


@pytest.mark.parametrize("copied", ["draft", "submitted", "upgraded", "afterwards"])
def test_a_copy_does_not_reveal_the_shielded_description(life, monkeypatch, copied):
    town, secret = life.town, "Eieren soner i fengsel til høsten, så nøkkelen ligger hos naboen."
    main, scope = (
        town.submit("SAN", description=secret),
        "public" if copied == "afterwards" else "party",
    )
    if copied == "afterwards":
        shield(life, application(life, main), scope=scope)
    first = life.call("a", CreateCase(type="SAN", copy_of=main.case_id))
    copy = life.call("a", CreateCase(type="SAN", copy_of=first.case_id))
    assert copy.values["description"] == secret
    if copied != "draft":
        copy = town.complete(copy, description=secret)
        invite(life, copy)
    assert town.portal.sql("documents", "SELECT * FROM related_case") == [] or scope == "public"
    if copied == "upgraded":
        upgrade(life, monkeypatch)
    if scope == "party":
        shield(life, application(life, main))
        assert places(life, "a" if copied == "draft" else "b", "fengsel", copy) == set()
    if copied != "draft":
        assert life.others.entries(copy)[0].shielding


@pytest.mark.parametrize("is_corrected_first", [False, True])
def test_a_title_that_staff_give_a_firms_file_is_theirs(life, is_corrected_first):
    file = next(x for x in life.entries if not (x.record or x.letter)).document_id
    title = {"title": f"Skisse som {REPORTER} meldte om", "reason": "Tydeligere", "confirmed": SURE}
    report = {"journal_type": "I", "title": "Tips", "correspondent": REPORTER, "shield": TERMS}
    steps = [
        lambda: add_entry(life.town, **life.on, **report),
        lambda: life.do("staff", CorrectEntry(document_id=file, **title)),
    ]
    for step in reversed(steps) if is_corrected_first else steps:
        step()
    assert places(life, "a", REPORTER, life.case) == set()
    assert REPORTER not in published(life)


@pytest.mark.parametrize("is_quoted_first", [False, True])
def test_a_quotation_in_a_related_case_is_shielded(life, is_quoted_first):
    main, revision = revised_case(life)
    secret = "Eieren ligger på sykehus etter et slag"
    life.call("a", SendMessage(case_id=main.case_id, kind="notice", text=f"Hei. {secret} i mai."))
    text = f"Dere skrev at {secret.lower()}, og det har vi notert."
    quotation = SendMessage(case_id=revision.case_id, kind="notice", text=text, confirmed=SURE)
    if is_quoted_first:
        life.do("staff", quotation)
    entry = life.others.entries(main)[-1].document_id
    shield(life, entry)
    assert asked(life, quotation) == ["quotes_shielded"]
    life.do("staff", quotation)
    assert places(life, "b", "sykehus", main, revision) == set()
    assert places(life, "a", "sykehus", revision)
    assert life.others.entries(revision)[-1].shielding

    life.do("staff", LiftShielding(document_id=entry, reason="Samtykker"))
    assert [x for x in life.others.entries(revision) if x.shielding] == []


@pytest.mark.parametrize("is_corrected_first", [False, True])
def test_the_client_stays_protected_under_a_corrected_name(life, is_corrected_first):
    life.join("b")
    entry = life.last("owner_name").entry
    steps = [lambda: life.shield(entry), lambda: life.correct("owner_name", is_short=True)]
    for step in reversed(steps) if is_corrected_first else steps:
        step()
    corrected = str(life.last("owner_name"))
    assert places(life, "b", corrected, life.case) == set()
    assert life.call("a", GetCase(**life.on)).values["owner_name"] == corrected  # as it typed it
    life.lift(entry)
    assert places(life, "b", str(life.last("owner_name")), life.case)


def test_a_redacted_copys_title_is_asked_about_and_masked_in_the_open_export(life):
    file = next(x for x in life.entries if not (x.record or x.letter)).document_id
    shield(life, file, protects=["Ottar Moe"])
    redaction = RedactDocument(document_id=file, title="Epikrise Ottar Moe", areas=[{"page": 1}])
    assert asked(life, redaction) == ["names_protected"]
    life.do("staff", redaction.model_copy(update={"confirmed": SURE}))
    life.town.portal.work(inspect_next_file)
    for kind in ("zip", "pdf"):
        path = f"/api/v1/cases/{life.case.case_id}/documents.{kind}?without_shielded=true"
        content = life.town.get("staff", path).content
        shown = ZipFile(BytesIO(content)).namelist() if kind == "zip" else text_of(content)
        assert "Epikrise" in str(shown)
        assert "Ottar" not in str(shown)


@pytest.mark.parametrize("shielded", [0, 3])
def test_replies_stay_readable_beside_a_shielded_name_after_a_transfer(life, shielded):
    for is_short in (True, False, True):
        life.correct("owner_name", is_short)
    life.shield(life.model.persons[2].entry, "public")
    life.transfer("b")
    life.shield(life.model.persons[shielded].entry)
    applicant_reads_its_case(life)


def revised_case(life):
    """Return an approved case and its approved revision, each with another firm."""
    main = life.others.decide(life.town.submit("SAN", owner_name=CLIENT))
    revision = life.others.decide(life.town.submit("REV", followed_case=main.number))
    invite(life, main)
    invite(life, revision)
    return main, revision


def upgrade(life, monkeypatch):
    """Remove what release 0.6 did not store, and run the migrations' conversions."""
    portal = life.town.portal
    portal.sql(
        "cases",
        """DELETE FROM shared_details;
        UPDATE "case" SET withheld = withheld - 'names' - 'unpublished_names' - 'title'""",
    )
    portal.sql(
        "documents",
        """UPDATE document SET persons = NULL, openings = NULL;
        UPDATE case_access SET withheld = withheld - 'names' - 'unpublished_names'
            - 'unpublished_sources', applied_by_cases = 0, applied_by_notify = 0""",
    )
    for service, name in (
        ("cases", "0092_shared_details"),
        ("documents", "0040_protected_persons"),
    ):
        migration = import_module(f"services.{service}.migrations.{service}_{name}")
        with portal.owner(service).begin() as connection:
            monkeypatch.setattr(
                migration, "op", SimpleNamespace(execute=connection.exec_driver_sql)
            )
            migration.convert()


def test_a_revision_does_not_reveal_the_client_until_the_shielding_is_lifted(life):
    main, revision = revised_case(life)
    shield(life, application(life, main))
    assert places(life, "b", CLIENT, main, revision) == set()
    assert CLIENT not in mail_about(life.town, [main.case_id, revision.case_id])
    own = life.others.entries(revision, "a")
    assert [x.letter for x in own if x.letter] == ["decision"]

    life.do("staff", LiftShielding(document_id=application(life, main), reason="Samtykker"))
    assert [x for x in life.others.entries(revision) if x.shielding] == []


def test_a_shielding_from_before_the_upgrade_reaches_the_revision(life, monkeypatch):
    main, revision = revised_case(life)
    with monkeypatch.context() as earlier:
        earlier.setattr("services.cases.shielding.reactions.persons_in", lambda *_, **__: [])
        earlier.setattr("services.cases.shielding.reactions.phrases_of", lambda _: [])
        life.town.portal.sql("documents", "UPDATE document SET persons = NULL")
        shield(life, application(life, main))
    assert all(x.shielding is None for x in life.others.entries(revision))
    upgrade(life, monkeypatch)
    assert not life.others.entries(main)[0].shielding.in_force
    portal = life.town.portal
    portal.paused = {"documents"}
    portal.sweep("apply_inherited_shieldings")
    assert not life.others.entries(main)[0].shielding.in_force
    portal.set_clock(clock.now() + timedelta(minutes=1))
    portal.paused = set()
    portal.deliver("documents")
    assert life.others.entries(main)[0].shielding.in_force
    assert not portal.sql("notify", "SELECT 1 FROM delivery WHERE message = 'shielding_in_force'")
    assert places(life, "b", CLIENT, main, revision) == set()


def test_later_cases_and_earlier_drafts_protect_the_client_too(life):
    main = life.others.decide(life.town.submit("SAN", owner_name=CLIENT))
    draft = life.call("a", CreateCase(type="SAN", reference_case=main.case_id, title=CLIENT))
    assert draft.values["owner_name"] == CLIENT
    shield(life, application(life, main))
    assert CLIENT not in life.call("a", GetCase(case_id=draft.case_id)).model_dump_json()

    life.town.portal.paused = {"documents"}
    appeal = life.town.submit("KLAGE", followed_case=main.number, reasons=f"{CLIENT} er uenig")
    invite(life, appeal)
    assert places(life, "b", CLIENT, appeal) == set()


@pytest.mark.parametrize("current", [CLIENT, "Bo Li"])
def test_an_earlier_version_of_a_draft_does_not_restore_the_client(life, current):
    main = life.others.decide(life.town.submit("SAN", owner_name=CLIENT))
    draft = life.call("a", CreateCase(type="SAN", reference_case=main.case_id))
    on = {"case_id": draft.case_id}
    for name in ("Al Moe", CLIENT, "Ada Ro", current):
        draft = life.call("a", SaveForm(**on, version=draft.version, values={"owner_name": name}))
    shield(life, application(life, main))
    version = life.call("a", GetCase(**on)).version
    restored = life.call("a", RestoreDraft(**on, version=version, to=draft.version - 2))
    assert CLIENT not in restored.model_dump_json()


def test_a_short_name_is_asked_about_and_hidden_but_the_applicant_reads_its_decision(life):
    case = life.town.submit("SAN", f"Hus {CLIENT}", owner_name=CLIENT, owner_mobile="98765432")
    on = {"case_id": case.case_id}
    life.do("staff", AssignCase(**on))
    invite(life, case)
    shield(life, application(life, case), protects=["Vesla"])
    for text in (f"Ring {CLIENT} i dag", "Ring 987 65 432 i dag", "Ring Vesla i dag"):
        message = SendMessage(**on, kind="notice", text=text, confirmed=SURE)
        assert asked(life, message) == ["names_protected"]
        life.do("staff", message)
    life.do("a", SendMessage(**on, kind="notice", text="Er det Vesla?"))
    life.do(
        "staff", ProposeDecision(**on, outcome="approved", text=f"{CLIENT} får", confirmed=SURE)
    )
    life.do("approver", DecideCase(**on, confirmed=SURE))

    assert places(life, "b", CLIENT, case) == set()
    thread = {
        who: life.town.get(who, f"/api/v1/cases/{case.case_id}/messages").text for who in "ab"
    }
    assert [x.count("Ring [Skjermet] i dag") for x in thread.values()] == [3, 3]
    assert ["Vesla" in x for x in thread.values()] == [True, False]
    assert life.call("a", GetCase(**on)).decision.text == f"{CLIENT} får"
    [letter] = [x for x in life.others.entries(case, "a") if x.letter == "decision"]
    assert CLIENT in life.town.read(letter)


@pytest.mark.parametrize("scope", ["party", "public"])
def test_a_public_title_with_the_name_is_asked_about_and_masked(life, scope):
    case = life.town.submit("SAN", owner_name=CLIENT)
    terms = {"public_title": f"Søknad for {CLIENT}", "scope": scope}
    entry = application(life, case)
    assert asked(life, ShieldDocument(document_id=entry, **TERMS, **terms)) == ["names_protected"]
    shield(life, entry, **terms)
    assert "Søknad for [Skjermet]" in published(life)
    assert life.town.portal.call(ListPublicJournal(utility="fjordby", q="Tveit")).items == []
    assert (life.call("a", GetCase(case_id=case.case_id)).customer == CLIENT) == (scope == "public")


@pytest.mark.parametrize("paused", [None, "documents", "cases", "notify"])
def test_a_shielding_is_confirmed_only_when_it_is_in_force(life, monkeypatch, paused):
    life.message("a")
    town, entry = life.town, life.last("message").entry
    monkeypatch.setattr("gateway.platform.shieldings.SHIELDING_WAIT", timedelta(seconds=0.1))
    town.portal.paused = {paused}
    answer = town.post(f"/api/v1/operator/documents/{entry}/shield", json.dumps(TERMS).encode())
    page = f"/saker/{town.case_id}/dokumenter/{entry}"
    assert answer.status_code == (202 if paused else 200), answer.text
    assert answer.json()["shielding"]["in_force"] == (not paused)
    assert ("gjelder ikke ennå" in town.shown(page)) == bool(paused)

    town.portal.set_clock(clock.now() + timedelta(seconds=30))
    resume_relays(town)
    assert "gjelder ikke ennå" not in town.shown(page)
    assert "zqv" + str(life.last("message").number) not in town.shown(f"/saker/{town.case_id}", "a")
    assert sum("gjelder nå" in mail for mail in town.mail_to("staff@liv.example")) == bool(paused)


def test_the_page_lists_whom_a_shielding_protects_and_takes_more(life):
    entry = life.last("owner_name").entry
    page = f"/saker/{life.town.case_id}/dokumenter/{entry}"
    assert f"Portalen skjuler selv: {life.last('owner_name')}" in life.town.shown(page)
    life.town.post(f"{page}/skjerm", TERMS | {"seen": "", "protects": "Vesla\r\n\r\nBo Li"})
    assert shield(life, entry).shielding.protects == ["Vesla", "Bo Li"]


def test_a_related_case_still_protects_the_client_after_the_disposal(life):
    life.approve()
    life.project.send("DISP")
    [dispensation] = life.project.cases
    life.project.act((dispensation, "withdraw"))
    name = life.last("owner_name")
    life.shield(name.entry)
    life.end()
    life.dispose()
    file = add_entry(life.town, dispensation.case_id, journal_type="U", title=f"Til {name}")
    assert life.town.get("a", f"/api/v1/documents/{file}").status_code == 404
    assert [x for x in life.others.entries(dispensation, "a") if x.letter] == []
