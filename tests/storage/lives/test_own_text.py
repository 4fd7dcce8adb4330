"""A firm cannot test guesses at a name; see docs/behaviour/journal.md#a-firms-own-text."""

from __future__ import annotations

from datetime import time

import pytest

from services.cases.contract.operations.appeals import AppealDecision
from services.cases.contract.operations.completion import DeliverCompletion, DeliverItem
from services.cases.contract.operations.deficiencies import RequestInformation, SupplementCase
from services.cases.contract.operations.dialogue import SendMessage
from services.cases.contract.operations.drafts import WithdrawCase
from services.cases.contract.operations.duties import AnswerDuty
from services.cases.contract.operations.firm_requests import (
    AnswerTakeover,
    RequestMoreTime,
    RequestTakeover,
)
from services.cases.contract.operations.orders import CancelOrder, ChangeOrder, PlaceOrder
from services.cases.contract.operations.reading import GetCase, ListCases
from services.cases.contract.types.deficiencies import Answer, MissingItem
from services.cases.contract.types.orders import WantedTime
from tests.storage.lives.other_cases import days
from tests.storage.lives.persons import add_entry, read_cases
from tests.storage.lives.test_protected_persons import TERMS, invite, published, shield
from tests.support.attentive import SURE

NAME, HIDDEN = "Ottar Moe", "[Skjermet]"
GUESS = f"Kari Nes eller {NAME}"


def protect(life, case_id=None):
    terms = TERMS | {"protects": [NAME]}
    add_entry(life.town, case_id or life.town.case_id, journal_type="I", title="Tips", shield=terms)


def read(life, who, case_id=None):
    """Return how often each response and file has the name, and the placeholder."""
    found = read_cases(life.town, who, [case_id or life.town.case_id])
    counts = {where: (text.count(NAME), text.count(HIDDEN)) for where, text in found.items()}
    return {where: each for where, each in counts.items() if any(each)}


def named(life, who, case_id=None):
    return {where for where, (names, _) in read(life, who, case_id).items() if names}


def ask(life, text="Rett beskrivelsen"):
    item = MissingItem(code="correct_field", text=text, target="description")
    life.do("staff", RequestInformation(**life.on, missing=[item], confirmed=SURE))
    return life.case.deficiencies[-1].items[0].item_id


def reply(life, who, item_id, **given):
    life.do(who, SupplementCase(**life.on, answers=[Answer(item_id=item_id, **given)]))


def place(life, who, **details):
    details = {"dimension": "32 PE", "permit": "yes", "fee": "yes"} | details
    wanted = WantedTime(day=days(14), from_=time(8))
    order = PlaceOrder(**life.on, kind="tapping", details=details, wanted=wanted, confirmed=SURE)
    return life.do(who, order).order_id


def change(life, who, order_id, **details):
    wanted = WantedTime(day=days(21), from_=time(8))
    given = {"details": details} if details else {}
    return life.do(who, ChangeOrder(order_id=order_id, wanted=wanted, **given, confirmed=SURE))


def deliver(life, who, text):
    item = life.case.checklist.items[0].item
    return life.do(who, DeliverItem(**life.on, item=item, text=text, confirmed=SURE)).items[0].text


def message(life, who):
    life.do(who, SendMessage(**life.on, kind="notice", text=GUESS))


def supplement(life, who):
    life.do(who, SupplementCase(**life.on, text=GUESS))


def answer(life, who):
    reply(life, who, ask(life), text=GUESS)


def corrected_value(life, who):
    reply(life, who, ask(life), value=GUESS)


def file_name(life, who):
    file = life.town.upload(f"{GUESS}.pdf", who=who)
    life.do(who, SupplementCase(**life.on, document_ids=[file]))


def more_time(life, who):
    ask(life)
    life.do(who, RequestMoreTime(**life.on, until=days(45), reason=GUESS))


def withdrawal(life, who):
    life.do(who, WithdrawCase(**life.on, reason=GUESS, confirmed=SURE))


def appeal(life, who):
    life.approve()
    life.do(who, AppealDecision(**life.on, text=GUESS, confirmed=SURE))


def order(life, who):
    life.approve()
    place(life, who, description=GUESS, on_site=f"{GUESS} 98765432", affected={"who": GUESS})


def changed_order(life, who):
    life.approve()
    change(life, who, place(life, "b"), description=GUESS)


def cancellation(life, who):
    life.approve()
    life.do(who, CancelOrder(order_id=place(life, "b"), reason=GUESS))


def checklist(life, who):
    life.approve()
    deliver(life, who, GUESS)


def completion(life, who):
    life.approve()
    life.do(who, DeliverCompletion(**life.on, text=GUESS, confirmed=SURE))


PLACES = [
    *((each, "b") for each in (message, supplement, answer, corrected_value, file_name)),
    *((each, "b") for each in (order, checklist, cancellation)),
    *((each, "a") for each in (more_time, withdrawal, appeal, changed_order, completion)),
]


@pytest.mark.parametrize(
    ("write", "who", "writes_first"),
    [*((*each, False) for each in PLACES), (corrected_value, "b", True), (file_name, "b", True)],
)
def test_only_the_firm_that_typed_a_protected_name_reads_it(life, write, who, writes_first):
    life.join("b")
    if not writes_first:
        protect(life)
    write(life, who)
    if writes_first:
        protect(life)

    own = read(life, who)
    assert own
    assert {where for where, (_, gaps) in own.items() if gaps} == set()
    assert life.call(who, GetCase(**life.on)).withheld_fields == []
    sent = [x for x in life.town.entries() if x.direction == "incoming" and x.title != "Tips"]
    assert sent[-1].document_id in [x.document_id for x in life.others.entries(life.case, who)]
    assert named(life, "a" if who == "b" else "b") == set()
    assert NAME not in published(life)


def test_only_the_firm_that_answered_an_obligation_reads_the_name(life):
    case = life.others.decide(life.town.submit("PASL-OLJE", application_kind="new"))
    invite(life, case)
    protect(life, case.case_id)
    [report] = [each for each in case.duties if each.code == "separator_report"]
    file = life.town.upload("rapport.pdf", report.kind, case.case_id)
    given = {"duty_id": report.duty_id, "text": GUESS, "document_ids": [file]}
    duties = life.do("a", AnswerDuty(case_id=case.case_id, **given)).duties
    assert GUESS in [each.text for each in duties]
    assert "answer" in named(life, "a", case.case_id)
    assert named(life, "b", case.case_id) == set()


def test_the_applicant_reads_its_own_answer_in_the_application(life):
    case = life.town.submit("SAN", description=GUESS)
    invite(life, case)
    protect(life, case.case_id)
    assert life.call("a", GetCase(case_id=case.case_id)).values["description"] == GUESS
    assert named(life, "b", case.case_id) == set()


def test_the_reason_for_a_takeover_belongs_to_the_firm_that_asked(life):
    protect(life)
    asked = life.do("b", RequestTakeover(number=life.case.number, proof="164/123", reason=GUESS))
    assert asked.reason == GUESS
    life.do("a", AnswerTakeover(firm_request_id=asked.firm_request_id, consent=True))
    assert not any(gaps for _, gaps in read(life, "b").values())
    assert named(life, "a") == set()


def test_a_search_does_not_show_whether_an_answer_has_the_name(life):
    protect(life)
    item_id, found = ask(life), []
    for name in (NAME, "Per Annen"):
        reply(life, "a", item_id, value=f"Storgata hos {name}")
        hits = [life.call("a", ListCases(q=q)).items for q in ("Storgata", name)]
        found.append([[row.found_in for row in rows] for rows in hits])
        item_id = ask(life)
    assert found[0] == found[1]


def test_a_firm_that_takes_over_reads_only_what_it_adds(life):
    life.approve()
    order_id = place(life, "a", description=f"Hos {NAME}", on_site=f"{NAME} 98765432")
    deliver(life, "a", f"Vist til {NAME}")
    protect(life)
    life.transfer("b")
    change(life, "b", order_id)
    change(life, "b", order_id, description=f"Hos {HIDDEN}", dimension="40 PE")
    assert named(life, "b") == set()
    assert f"/api/v1/cases/{life.town.case_id}" in named(life, "a")

    details = change(life, "b", order_id, description=f"Hos {NAME}").details
    assert (details.description, details.on_site) == (f"Hos {NAME}", f"{HIDDEN} 98765432")
    assert deliver(life, "b", f"Vist til {NAME}") == f"Vist til {HIDDEN}\n\nVist til {NAME}"
    assert deliver(life, "b", f"Vist til {NAME}").count("Vist til") == 2


@pytest.mark.parametrize("letter", "OP")
def test_a_placeholder_that_is_sent_back_confirms_no_letter_of_the_name(life, letter):
    life.approve()
    order_id = place(life, "a", description=f"Hos {NAME}")
    protect(life)
    life.transfer("b")
    guess = f"Hos {letter}{HIDDEN}"
    assert change(life, "b", order_id, description=guess).details.description == guess


def test_a_firms_answer_does_not_reveal_the_question(life):
    life.join("b")
    protect(life)
    reply(life, "b", ask(life, f"Hva sa {NAME}?"), text="Ingenting")
    assert named(life, "a") == named(life, "b") == set()


def test_a_firms_answer_does_not_reveal_the_one_that_it_replaces(life):
    life.join("b")
    protect(life)
    items = [MissingItem(text="Rett dette", target="description"), MissingItem(text="Og dette")]
    life.do("staff", RequestInformation(**life.on, missing=items))
    item_id = life.case.deficiencies[-1].items[0].item_id
    reply(life, "a", item_id, text=GUESS, value=GUESS)
    reply(life, "b", item_id, text="Enig")
    assert named(life, "b") == set()


@pytest.mark.parametrize("write", [supplement, corrected_value, order])
def test_an_entry_that_is_shielded_as_a_whole_is_hidden_from_its_author(life, write):
    protect(life)
    write(life, "a")
    shield(life, life.town.entries()[-1].document_id)
    assert named(life, "a") == set()
