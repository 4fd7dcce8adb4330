"""Several firms on one case: invitations, rights and visibility."""

from __future__ import annotations

from typing import Any

import pytest

from services.cases.contract.operations.deficiencies import SupplementCase
from services.cases.contract.operations.dialogue import ListMessages, SendMessage
from services.cases.contract.operations.drafts import (
    CreateCase,
    ListDraftVersions,
    SaveForm,
    SubmitCase,
    WithdrawCase,
)
from services.cases.contract.operations.parties import (
    AnswerInvitation,
    EndParty,
    InviteParty,
    ListInvitations,
    TakeContact,
)
from services.cases.contract.operations.reading import GetCase, GetTimeline, ListCases
from services.cases.contract.types.case import CaseView
from services.cases.contract.types.deficiencies import Answer
from services.cases.contract.types.parties import PartyRight
from services.chassis.messages import Actor
from services.identity.contract.events.firms import FirmApproved, FirmChanged
from services.identity.contract.types.firms import FirmEmails
from tests.storage.cases.driver import Driver, reasons
from tests.storage.cases.people import BERGEN, CASEWORKER, COLLEAGUE, FIRM, READER, STRANGER

ORGNR = "312124718"
EMAILS = FirmEmails(post="post@sluk.example")
PRO = STRANGER.model_copy(update={"firm_orgnr": ORGNR})
"""Stig of Sluk AS, the firm that is invited to Muffe's cases."""
PRO_READER = PRO.model_copy(update={"user_id": "leif", "roles": frozenset({"reader"})})
THIRD = FIRM.model_copy(update={"user_id": "tor", "firm_id": "tredje", "firm_name": "Tredje AS"})
SYSTEM_OF_BERGEN = Actor.system("identity", BERGEN)


def know(driver: Driver, firm_id: str = "sluk", orgnr: str = ORGNR, **fields: Any) -> None:
    """Deliver the identity service's event about an approved firm."""
    facts = {
        "revision": 1,
        "name": "Sluk AS",
        "professions": ["rorlegger"],
        "emails": EMAILS,
        "language": "nb",
    }
    event = FirmApproved(firm_id=firm_id, orgnr=orgnr, **{**facts, **fields})
    driver.consume(event, SYSTEM_OF_BERGEN)


def invited(driver: Driver, case: CaseView, right: PartyRight = "read", **fields: Any) -> str:
    """Invite Sluk AS and return the party id."""
    requested = InviteParty(case_id=case.case_id, orgnr=ORGNR, role="PRO", right=right, **fields)
    party_id = driver.request(requested, FIRM).parties[-1].party_id
    assert party_id is not None
    return party_id


def joined(driver: Driver, case: CaseView, right: PartyRight = "read") -> str:
    """Add Sluk AS to the case as a party and return the party id."""
    know(driver)
    party_id = invited(driver, case, right)
    driver.request(AnswerInvitation(party_id=party_id, accept=True), PRO)
    return party_id


def listed(driver: Driver, actor: Actor, *, shared: bool) -> list[str]:
    return [row.case_id for row in driver.request(ListCases(shared=shared), actor).items]


def test_an_invited_firm_sees_the_invitation_and_then_the_case(driver: Driver) -> None:
    case = driver.assigned()
    know(driver)
    party_id = invited(driver, case)
    assert driver.refused(GetCase(case_id=case.case_id), PRO).code == "CaseNotFound"
    (seen,) = driver.request(ListInvitations(), PRO).items
    assert (seen.party_id, seen.number) == (party_id, case.number)
    assert seen.applicant.name == "Muffe Rør AS"
    assert seen.invited_by.name == "Nora Muffe"
    assert driver.request(ListInvitations(), THIRD).items == []
    by_a_reader = driver.refused(AnswerInvitation(party_id=party_id, accept=True), PRO_READER)
    assert by_a_reader.code == "RoleMissing"

    driver.request(AnswerInvitation(party_id=party_id, accept=True), PRO)
    page = driver.look(case, PRO)
    assert (page.standing, [party.role for party in page.parties]) == ("read", ["SOK", "PRO"])
    assert driver.request(ListInvitations(), PRO).items == []
    assert listed(driver, PRO, shared=True) == [case.case_id]
    assert listed(driver, PRO, shared=False) == []
    assert listed(driver, FIRM, shared=False) == [case.case_id]
    assert listed(driver, CASEWORKER, shared=True) == [], "only firms share cases"
    found = driver.request(ListCases(shared=True, q="Storgata", sort="due"), PRO).items
    assert [row.case_id for row in found] == [case.case_id]
    actions = [
        entry.action for entry in driver.request(GetTimeline(case_id=case.case_id), PRO).items
    ]
    assert actions[-2:] == ["invite_party", "accept_invitation"]
    assert driver.published("party_answered")[0]["parties"] == {"sluk": "read"}
    [reported] = driver.published("party_invited")
    assert (reported["party_id"], reported["party"]["firm_id"], reported["right"]) == (
        party_id,
        "sluk",
        "read",
    )


def test_firm_that_declines_has_no_access_and_can_be_invited_again(driver: Driver) -> None:
    case = driver.assigned()
    know(driver)
    party_id = invited(driver, case)
    driver.request(AnswerInvitation(party_id=party_id, accept=False), PRO)
    assert driver.refused(GetCase(case_id=case.case_id), PRO).code == "CaseNotFound"
    again = AnswerInvitation(party_id=party_id, accept=True)
    assert driver.refused(again, PRO).code == "CaseInvitationNotFound"
    assert invited(driver, case) != party_id


def test_a_reader_reads_and_a_contributor_writes_its_own_part(driver: Driver) -> None:
    case = driver.asked("Mangler kart", "Mangler mål")
    party_id = joined(driver, case)
    output = SendMessage(case_id=case.case_id, text="Hei")
    item = case.deficiencies[0].items[0].item_id
    answer = SupplementCase(case_id=case.case_id, answers=[Answer(item_id=item, text="Her")])
    for request in (output, answer):
        assert driver.refused(request, PRO).code == "NotYourPart"
    driver.request(EndParty(party_id=party_id), FIRM)

    joined(driver, case, "contribute")
    assert driver.request(output, PRO).firm is not None
    assert driver.request(answer, PRO).status == "information_requested", "one item is left"
    assert driver.look(case).deficiencies[0].items[0].answer == "Her"
    assert driver.refused(WithdrawCase(case_id=case.case_id), PRO).code == "NotYourPart"
    assert reasons(driver.look(case, PRO))["withdraw"] == "role_missing"
    assert driver.refused(answer, PRO_READER).code == "RoleMissing"


def test_binding_actions_are_reserved_for_the_applicant(driver: Driver) -> None:
    draft = driver.draft()
    joined(driver, draft, "contribute")
    case = driver.look(draft, PRO)
    save = SaveForm(case_id=case.case_id, version=case.version, values={})
    for request in (
        save,
        SubmitCase(case_id=case.case_id),
        TakeContact(case_id=case.case_id),
        InviteParty(case_id=case.case_id, orgnr=FIRM.firm_orgnr, role="UTF"),
    ):
        refusal = driver.refused(request, PRO)
        assert (refusal.code, refusal.facts) == ("NotYourPart", {"standing": "contribute"})


@pytest.mark.parametrize("leaver", [FIRM, PRO])
def test_party_that_leaves_or_is_removed_loses_access(driver: Driver, leaver: Actor) -> None:
    case = driver.assigned()
    party_id = joined(driver, case)
    for nobody in (THIRD, READER, PRO_READER):
        assert driver.refused(EndParty(party_id=party_id), nobody).code in {
            "CaseInvitationNotFound",
            "RoleMissing",
        }
    driver.request(EndParty(party_id=party_id), leaver)
    for request in (GetCase(case_id=case.case_id), ListMessages(case_id=case.case_id)):
        assert driver.refused(request, PRO).code == "CaseNotFound"
    assert listed(driver, PRO, shared=True) == []
    assert driver.published("party_ended")[0]["parties"] == {}
    assert driver.refused(EndParty(party_id=party_id), leaver).code == "CaseInvitationNotFound"
    assert driver.noted(case, "end_party") == [{"firm": "Sluk AS", "role": "PRO"}]


def test_only_an_approved_firm_not_yet_on_the_case_can_be_invited(driver: Driver) -> None:
    case = driver.assigned()
    ask = InviteParty(case_id=case.case_id, orgnr=ORGNR, role="UTF")
    unknown = driver.refused(ask, FIRM)
    assert (unknown.code, unknown.facts) == ("FirmCannotTakePart", {"reason": "unknown"})
    know(driver)
    know(driver, "muffe", FIRM.firm_orgnr)
    own = ask.model_copy(update={"orgnr": FIRM.firm_orgnr})
    assert driver.refused(own, FIRM).facts == {"reason": "applicant"}
    assert driver.refused(ask, READER).code == "RoleMissing"
    driver.request(ask, COLLEAGUE)
    assert driver.refused(ask, FIRM).facts == {"reason": "already"}
    stopped = {"name": "Sluk AS", "revision": 2, "status": "suspended", "professions": []}
    driver.consume(
        FirmChanged(firm_id="sluk", orgnr=ORGNR, emails=EMAILS, **stopped), SYSTEM_OF_BERGEN
    )
    assert driver.refused(ask, FIRM).facts == {"reason": "not_approved"}
    (waiting,) = driver.request(ListInvitations(), PRO).items
    accept = AnswerInvitation(party_id=waiting.party_id, accept=True)
    assert driver.refused(accept, PRO).code == "FirmNotApproved"
    assert driver.refused(accept, THIRD).code == "CaseInvitationNotFound"


def test_pending_invitation_is_hidden_from_the_other_parties(driver: Driver) -> None:
    case = driver.assigned()
    joined(driver, case)
    know(driver, "tredje", "314159209", name="Tredje AS")
    ask = InviteParty(case_id=case.case_id, orgnr="314159209", role="UTF")
    assert [party.state for party in driver.request(ask, FIRM).parties] == [
        "active",
        "active",
        "invited",
    ]
    assert len(driver.look(case, PRO).parties) == 2
    assert len(driver.look(case, CASEWORKER).parties) == 3


def test_a_colleague_becomes_the_contact(driver: Driver) -> None:
    case = driver.assigned()
    changed = driver.request(TakeContact(case_id=case.case_id), COLLEAGUE)
    assert changed.contact is not None
    assert changed.contact.name == "Odd Kobling"
    assert driver.published("contact_changed")[0]["contact"]["person_id"] == "odd"
    driver.request(TakeContact(case_id=case.case_id), COLLEAGUE)
    assert len(driver.published("contact_changed")) == 1
    assert driver.refused(TakeContact(case_id=case.case_id), READER).code == "RoleMissing"
    assert driver.noted(case, "take_contact") == [{"from": "Nora Muffe", "to": "Odd Kobling"}]


def test_an_invitation_is_answered_once(driver: Driver) -> None:
    case = driver.assigned()
    stopped = {"name": "Annet AS", "revision": 1, "status": "suspended", "professions": []}
    another = FirmChanged(firm_id="annet", orgnr="313264688", emails=EMAILS, **stopped)
    driver.consume(another, SYSTEM_OF_BERGEN)
    party_id = joined(driver, case)
    for accept in (True, False):
        again = AnswerInvitation(party_id=party_id, accept=accept)
        assert driver.refused(again, PRO).code == "CaseInvitationNotFound"
    assert driver.look(case, PRO).standing == "read"


def test_party_cannot_copy_a_draft_or_read_its_earlier_versions(driver: Driver) -> None:
    draft = driver.draft()
    joined(driver, draft, "contribute")
    assert driver.refused(ListDraftVersions(case_id=draft.case_id), PRO).code == "NotYourPart"
    for begun_from in (
        CreateCase(type="RORM", copy_of=draft.case_id),
        CreateCase(type="RORM", reference_case=draft.case_id),
    ):
        assert driver.refused(begun_from, PRO).code == "CaseNotFound"
    assert listed(driver, PRO, shared=False) == []
