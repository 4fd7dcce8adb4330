"""Problem reports about the portal: open to anyone, with one answer for all duplicates."""

from __future__ import annotations

from typing import Any

from services.chassis.db.transaction import begin
from services.identity.contract.events.people import PersonChanged
from services.identity.contract.events.privacy import PersonErased
from services.notify.contract.operations.housekeeping import ExportMine
from services.notify.contract.operations.issues import (
    FollowIssue,
    GetIssue,
    JoinIssues,
    ListIssues,
    ListKnownIssues,
    PublishIssue,
    ReportIssue,
    SettleIssue,
)
from services.notify.contract.types.issues import Circumstances
from services.notify.problem_reports import sweeps as problem_reports_sweeps
from services.notify.problem_reports.model import Issue
from tests.storage.notify.driver import NORAS_EMAIL, OTHER_UTILITY, SYSTEM, UTILITY, Driver, staff
from tests.storage.notify.locks import locked
from tests.storage.notify.seminars.builders import firm

ADMINISTRATOR = staff("administrator")
NORA = firm("muffe", user_id="nora", firm_name="Muffe Rør AS")
OLA = "ola@hage.example"
KNOWN = ListKnownIssues(utility=UTILITY)


def report(text: str, **more: Any) -> ReportIssue:
    return ReportIssue(utility=UTILITY, text=text, **more)


def mailed(driver: Driver) -> dict[str, str]:
    """Return the body of each mail sent since the last call, by recipient."""
    driver.deliver()
    sent = {to: mail.text for to, mail in driver.post.mails}
    assert len(sent) == len(driver.post.mails), "nobody is written to twice"
    driver.post.mails.clear()
    return sent


def test_duplicate_reporters_get_the_same_answer_and_the_fix_notice(known: Driver) -> None:
    known.consume(administrator_at(UTILITY))
    seen = Circumstances(page="/saker", request_id="ab12", browser="Firefox")
    first = known.request(report("Knappen er borte", seen=seen), NORA).reference
    again = known.request(report("Jeg finner ikke knappen", email=OLA, language="nn")).reference
    known.request(report("Hvor er knappen?"))  # leaves no address
    assert [*mailed(known)] == ["admin@vann.example"], "once a day, however much is reported"
    assert [each.reporter for each in known.request(ListIssues(), ADMINISTRATOR).items] == [
        "",
        OLA,
        "Nora, Muffe Rør AS",
    ]

    joined = known.request(JoinIssues(reference=again, into=first), ADMINISTRATOR)
    assert ([each.reference for each in joined.joined], joined.seen) == ([again], seen)
    answer = SettleIssue(reference=first, state="known", answer="Last siden på nytt.")
    assert known.refused(answer.model_copy(update={"reference": again}), ADMINISTRATOR) == (
        "IssueJoined"
    )
    unanswered = known.request(GetIssue(reference=first), ADMINISTRATOR).version
    known.request(answer, ADMINISTRATOR)
    late = SettleIssue(reference=first, state="no_fault", answer="Ingen feil.", seen=unanswered)
    assert known.refused(late, ADMINISTRATOR) == "Overtaken"
    output = mailed(known)
    assert output.keys() == {NORAS_EMAIL, OLA}
    assert "Last siden på nytt." in output[NORAS_EMAIL]
    assert "Knappen er borte" in output[NORAS_EMAIL]
    assert "Jeg finner ikke knappen" in output[OLA]
    assert known.request(FollowIssue(reference=again)).answer == "Last siden på nytt."

    known.request(SettleIssue(reference=first, state="mended"), ADMINISTRATOR)
    assert "Feilen du melde, er retta." in mailed(known)[OLA]
    known.request(SettleIssue(reference=first, state="mended"), ADMINISTRATOR)
    assert mailed(known) == {}
    known.request(JoinIssues(reference=again), ADMINISTRATOR)
    assert known.request(FollowIssue(reference=again)).state == "new"
    assert known.audit_log("issue_") == [
        *[("issue_reported", {})] * 3,
        ("issue_joined", {"into": first}),
        ("issue_settled", {"state": "known", "answered": True}),
        *[("issue_settled", {"state": "mended", "answered": False})] * 2,
        ("issue_parted", {}),
    ]
    assert known.refused(FollowIssue(reference="F-222222")) == "IssueNotFound"


def test_known_issue_is_public_until_two_weeks_after_the_fix(driver: Driver) -> None:
    issue = driver.request(report("Kartet er tomt")).reference
    assert driver.request(KNOWN).items == []
    words = {"title": {"nb": "Kartet er tomt"}, "workaround": {"nb": "Skriv adressen."}}
    seen = driver.request(GetIssue(reference=issue), ADMINISTRATOR).version
    for _ in range(2):
        driver.request(PublishIssue.model_validate({"reference": issue, **words}), ADMINISTRATOR)
    [reported] = driver.request(KNOWN).items
    late = PublishIssue.model_validate({"reference": issue, **words, "seen": seen})
    assert driver.refused(late, ADMINISTRATOR) == "Overtaken"
    assert driver.audit_log("issue_published") == [("issue_published", {})] * 2
    assert (reported.title["nb"], reported.workaround["nb"]) == (
        "Kartet er tomt",
        "Skriv adressen.",
    )
    assert driver.request(ListKnownIssues(utility=OTHER_UTILITY)).items == []
    driver.request(SettleIssue(reference=issue, state="mended"), ADMINISTRATOR)
    assert driver.request(KNOWN).items[0].mended_at
    driver.later(days=13)
    assert driver.request(KNOWN).items[0].mended_at
    driver.later(days=2)
    assert driver.request(KNOWN).items == []


def test_only_the_utilitys_administrators_manage_issues(driver: Driver) -> None:
    issue = driver.request(report("Siden er treg")).reference
    other = staff("administrator", utility=OTHER_UTILITY)
    for requested in (
        GetIssue(reference=issue),
        SettleIssue(reference=issue, state="mended"),
        JoinIssues(reference=issue),
        PublishIssue.model_validate({"reference": issue, "title": {"nb": "Treg"}}),
    ):
        assert driver.refused(requested, staff("caseworker", "editor")) == "RoleMissing"
        assert driver.refused(requested, other) == "IssueNotFound"
    assert driver.refused(ListIssues(), NORA) == "RoleMissing"
    assert driver.request(ListIssues(), other).items == []
    itself = JoinIssues(reference=issue, into=issue)
    assert driver.refused(itself, ADMINISTRATOR) == "IssueNotFound"


def test_erasure_anonymises_issues_and_settled_ones_are_purged_at_180_days(known: Driver) -> None:
    settled, waiting = (
        known.request(report(text, email=OLA), NORA).reference for text in ("Første", "Andre")
    )
    assert [e.what for e in known.request(ExportMine(), NORA).items].count("issue") == 2
    assert known.request(ExportMine(), firm(user_id="odd")).items == []
    elsewhere = firm(user_id="nora", utility=OTHER_UTILITY)
    assert "issue" not in [e.what for e in known.request(ExportMine(), elsewhere).items]
    known.request(SettleIssue(reference=settled, state="no_fault"), ADMINISTRATOR)
    known.consume(PersonErased(person_id="nora", revision=9))
    assert known.request(GetIssue(reference=waiting), ADMINISTRATOR).reporter == ""
    known.later(days=179)
    with begin(SYSTEM) as work:
        assert problem_reports_sweeps.purge_issues(work) == 0
    known.later(days=2)
    with locked(Issue), begin(SYSTEM) as work:
        assert problem_reports_sweeps.purge_issues(work) == 0, "it may be being reopened"
    with begin(SYSTEM) as work:
        assert problem_reports_sweeps.purge_issues(work) == 1
    assert known.emitted("issue_forgotten") == [{"reference": settled}]
    [left] = known.request(ListIssues(), ADMINISTRATOR).items
    assert left.reference == waiting


def test_joined_issue_is_listed_published_and_retained_with_its_parent(driver: Driver) -> None:
    whole, reported, mended, unpublished, no_fault = (
        driver.request(report(f"Feil {number}")).reference for number in range(5)
    )
    for issue in (reported, no_fault):
        words = {"reference": issue, "title": {"nb": "Kartet er tomt"}}
        driver.request(PublishIssue.model_validate(words), ADMINISTRATOR)
    for issue, state in ((mended, "mended"), (unpublished, "known"), (no_fault, "no_fault")):
        driver.request(SettleIssue(reference=issue, state=state), ADMINISTRATOR)
    for part in (reported, mended):
        driver.request(JoinIssues(reference=part, into=whole), ADMINISTRATOR)

    assert driver.request(KNOWN).items == []
    for which, listed in (("open", {whole, unpublished}), ("settled", {no_fault})):
        found = driver.request(ListIssues(which=which), ADMINISTRATOR).items
        assert {each.reference for each in found} == listed
    driver.later(days=181)
    with begin(SYSTEM) as work:
        problem_reports_sweeps.purge_issues(work)
    assert driver.emitted("issue_forgotten") == [{"reference": no_fault}]


def test_issues_are_paginated_newest_first(driver: Driver) -> None:
    references = [driver.request(report(f"Feil {number}")).reference for number in range(3)]
    first = driver.request(ListIssues(limit=2), ADMINISTRATOR)
    rest = driver.request(ListIssues(cursor=first.next), ADMINISTRATOR)
    assert [each.reference for each in (*first.items, *rest.items)] == references[::-1]


def administrator_at(utility: str) -> PersonChanged:
    return PersonChanged(
        person_id="ada",
        revision=1,
        name="Ada Administrator",
        email="admin@vann.example",
        mobile=None,
        language="nb",
        firm_ids=[],
        staff_of=[utility],
        staff_roles=["administrator"],
        posts=[{"utility": utility, "roles": ["administrator"]}],
    )
