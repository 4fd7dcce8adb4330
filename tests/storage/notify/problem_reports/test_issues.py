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
from tests.storage.notify.desk import NORAS_EMAIL, OTHER_UTILITY, SYSTEM, UTILITY, Desk, staff
from tests.storage.notify.seminars.builders import firm

ADMINISTRATOR = staff("administrator")
NORA = firm("muffe", user_id="nora", firm_name="Muffe Rør AS")
OLA = "ola@hage.example"
KNOWN = ListKnownIssues(utility=UTILITY)


def report(text: str, **more: Any) -> ReportIssue:
    return ReportIssue(utility=UTILITY, text=text, **more)


def mailed(desk: Desk) -> dict[str, str]:
    """Return the body of each mail sent since the last call, by recipient."""
    desk.deliver()
    sent = {to: mail.text for to, mail in desk.post.mails}
    assert len(sent) == len(desk.post.mails), "nobody is written to twice"
    desk.post.mails.clear()
    return sent


def test_duplicate_reporters_get_the_same_answer_and_the_fix_notice(known: Desk) -> None:
    known.hear(administrator_at(UTILITY))
    seen = Circumstances(page="/saker", request_id="ab12", browser="Firefox")
    first = known.ask(report("Knappen er borte", seen=seen), NORA).reference
    again = known.ask(report("Jeg finner ikke knappen", email=OLA, language="nn")).reference
    known.ask(report("Hvor er knappen?"))  # leaves no address
    assert [*mailed(known)] == ["admin@vann.example"], "once a day, however much is reported"
    assert [each.reporter for each in known.ask(ListIssues(), ADMINISTRATOR).items] == [
        "",
        OLA,
        "Nora, Muffe Rør AS",
    ]

    joined = known.ask(JoinIssues(reference=again, into=first), ADMINISTRATOR)
    assert ([each.reference for each in joined.joined], joined.seen) == ([again], seen)
    answer = SettleIssue(reference=first, state="known", answer="Last siden på nytt.")
    assert known.refused(answer.model_copy(update={"reference": again}), ADMINISTRATOR) == (
        "IssueJoined"
    )
    unanswered = known.ask(GetIssue(reference=first), ADMINISTRATOR).version
    known.ask(answer, ADMINISTRATOR)
    late = SettleIssue(reference=first, state="no_fault", answer="Ingen feil.", seen=unanswered)
    assert known.refused(late, ADMINISTRATOR) == "Overtaken"
    said = mailed(known)
    assert said.keys() == {NORAS_EMAIL, OLA}
    assert "Last siden på nytt." in said[NORAS_EMAIL]
    assert "Knappen er borte" in said[NORAS_EMAIL]
    assert "Jeg finner ikke knappen" in said[OLA]
    assert known.ask(FollowIssue(reference=again)).answer == "Last siden på nytt."

    known.ask(SettleIssue(reference=first, state="mended"), ADMINISTRATOR)
    assert "Feilen du melde, er retta." in mailed(known)[OLA]
    known.ask(SettleIssue(reference=first, state="mended"), ADMINISTRATOR)
    assert mailed(known) == {}
    known.ask(JoinIssues(reference=again), ADMINISTRATOR)
    assert known.ask(FollowIssue(reference=again)).state == "new"
    assert known.trail("issue_") == [
        *[("issue_reported", {})] * 3,
        ("issue_joined", {"into": first}),
        ("issue_settled", {"state": "known", "answered": True}),
        *[("issue_settled", {"state": "mended", "answered": False})] * 2,
        ("issue_parted", {}),
    ]
    assert known.refused(FollowIssue(reference="F-222222")) == "IssueNotFound"


def test_known_issue_is_public_until_two_weeks_after_the_fix(desk: Desk) -> None:
    issue = desk.ask(report("Kartet er tomt")).reference
    assert desk.ask(KNOWN).items == []
    words = {"title": {"nb": "Kartet er tomt"}, "workaround": {"nb": "Skriv adressen."}}
    seen = desk.ask(GetIssue(reference=issue), ADMINISTRATOR).version
    for _ in range(2):
        desk.ask(PublishIssue.model_validate({"reference": issue, **words}), ADMINISTRATOR)
    [told] = desk.ask(KNOWN).items
    late = PublishIssue.model_validate({"reference": issue, **words, "seen": seen})
    assert desk.refused(late, ADMINISTRATOR) == "Overtaken"
    assert desk.trail("issue_published") == [("issue_published", {})] * 2
    assert (told.title["nb"], told.workaround["nb"]) == ("Kartet er tomt", "Skriv adressen.")
    assert desk.ask(ListKnownIssues(utility=OTHER_UTILITY)).items == []
    desk.ask(SettleIssue(reference=issue, state="mended"), ADMINISTRATOR)
    assert desk.ask(KNOWN).items[0].mended_at
    desk.later(days=13)
    assert desk.ask(KNOWN).items[0].mended_at
    desk.later(days=2)
    assert desk.ask(KNOWN).items == []


def test_only_the_utilitys_administrators_manage_issues(desk: Desk) -> None:
    issue = desk.ask(report("Siden er treg")).reference
    other = staff("administrator", utility=OTHER_UTILITY)
    for asked in (
        GetIssue(reference=issue),
        SettleIssue(reference=issue, state="mended"),
        JoinIssues(reference=issue),
        PublishIssue.model_validate({"reference": issue, "title": {"nb": "Treg"}}),
    ):
        assert desk.refused(asked, staff("caseworker", "editor")) == "RoleMissing"
        assert desk.refused(asked, other) == "IssueNotFound"
    assert desk.refused(ListIssues(), NORA) == "RoleMissing"
    assert desk.ask(ListIssues(), other).items == []
    itself = JoinIssues(reference=issue, into=issue)
    assert desk.refused(itself, ADMINISTRATOR) == "IssueNotFound"


def test_erasure_anonymises_issues_and_settled_ones_are_purged_at_180_days(known: Desk) -> None:
    settled, waiting = (
        known.ask(report(text, email=OLA), NORA).reference for text in ("Første", "Andre")
    )
    assert [e.what for e in known.ask(ExportMine(), NORA).items].count("issue") == 2
    assert known.ask(ExportMine(), firm(user_id="odd")).items == []
    elsewhere = firm(user_id="nora", utility=OTHER_UTILITY)
    assert "issue" not in [e.what for e in known.ask(ExportMine(), elsewhere).items]
    known.ask(SettleIssue(reference=settled, state="no_fault"), ADMINISTRATOR)
    known.hear(PersonErased(person_id="nora", revision=9))
    assert known.ask(GetIssue(reference=waiting), ADMINISTRATOR).reporter == ""
    known.later(days=179)
    with begin(SYSTEM) as work:
        assert problem_reports_sweeps.forget_issues(work) == 0
    known.later(days=2)
    with begin(SYSTEM) as work:
        assert problem_reports_sweeps.forget_issues(work) == 1
    assert known.emitted("issue_forgotten") == [{"reference": settled}]
    [left] = known.ask(ListIssues(), ADMINISTRATOR).items
    assert left.reference == waiting


def test_joined_issue_is_listed_published_and_retained_with_its_parent(desk: Desk) -> None:
    whole, told, mended, unpublished, no_fault = (
        desk.ask(report(f"Feil {number}")).reference for number in range(5)
    )
    for issue in (told, no_fault):
        words = {"reference": issue, "title": {"nb": "Kartet er tomt"}}
        desk.ask(PublishIssue.model_validate(words), ADMINISTRATOR)
    for issue, state in ((mended, "mended"), (unpublished, "known"), (no_fault, "no_fault")):
        desk.ask(SettleIssue(reference=issue, state=state), ADMINISTRATOR)
    for part in (told, mended):
        desk.ask(JoinIssues(reference=part, into=whole), ADMINISTRATOR)

    assert desk.ask(KNOWN).items == []
    for which, listed in (("open", {whole, unpublished}), ("settled", {no_fault})):
        found = desk.ask(ListIssues(which=which), ADMINISTRATOR).items
        assert {each.reference for each in found} == listed
    desk.later(days=181)
    with begin(SYSTEM) as work:
        problem_reports_sweeps.forget_issues(work)
    assert desk.emitted("issue_forgotten") == [{"reference": no_fault}]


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
