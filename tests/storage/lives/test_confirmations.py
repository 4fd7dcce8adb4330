"""A confirmation holds for one question about the same facts, in the API and on the pages."""

from __future__ import annotations

import re
from datetime import time
from pathlib import Path

import pytest

import services
from gateway.platform.rpc import RemoteRefusal
from services.cases.contract.operations import orders
from services.cases.contract.operations.absences import AddAbsence
from services.cases.contract.operations.completion import (
    ApproveDocumentation,
    CheckItem,
    DeliverCompletion,
)
from services.cases.contract.operations.decisions import ProposeDecision
from services.cases.contract.operations.deficiencies import RequestInformation
from services.cases.contract.operations.dialogue import SendMessage, SettleQuestion
from services.cases.contract.operations.endings import AcceptNotice, CloseCase, ExtendCase
from services.cases.contract.operations.handling import AssignCase
from services.cases.contract.operations.meters import ReportMeterWork
from services.cases.contract.operations.parties import TransferCase
from services.cases.contract.operations.reversals import ReverseDecision
from services.cases.contract.operations.staff_cases import IssueRepairOrder, RegisterCase
from services.cases.contract.operations.standard_texts import ChangeStandardText, GetStandardText
from services.cases.contract.operations.zones import SetZone
from services.cases.contract.types.orders import WantedTime
from services.documents.contract.operations import RedactDocument, ShieldDocument
from services.identity.contract.operations.staff import ChangeStaffRoles
from services.identity.contract.operations.utilities import DescribeUtility
from services.notify.contract.operations.joining import JoinIncidents
from services.notify.contract.operations.public_notices import (
    GetPublicNotice,
    PublishPublicNotice,
    WritePublicNotice,
)
from services.notify.contract.operations.reporting import WriteDownReport
from services.notify.contract.operations.roster import SetRotation
from tests.storage.lives.life import DAYS
from tests.storage.lives.night import squares
from tests.storage.lives.other_cases import PLACE, TO, days
from tests.storage.lives.project import REVERSAL
from tests.storage.lives.test_holdings import hire
from tests.storage.lives.test_water_left_off import publish, reported
from tests.storage.lives.town import ORGNRS, ROLES, UTILITY
from tests.support.attentive import SURE


def shut_off(life, day=DAYS[0]):
    if life.case.decision is None:
        life.approve()
    life.order("a", "shut_off", day)
    pair = [each for each in life.case.orders if each.window.day == day]
    return {each.kind: each.order_id for each in pair}


def water_left_off(life, day=DAYS[0]):
    ids = shut_off(life, day)
    life.do("staff", orders.AcceptOrder(order_id=ids["shut_off"]))
    life.do("staff", orders.CompleteOrder(order_id=ids["shut_off"], confirmed=SURE))
    return ids["turn_on"]


# Each yields a request that raises its question, and then one that raises it about other facts.
# A question about a plain yes or no, or about the request's own order, has no other facts.


def question_open(life):
    for _ in range(2):
        life.do("a", SendMessage(**life.on, kind="question", text="Når?"))
        yield ProposeDecision(**life.on, outcome="approved", text="Godkjent")
        life.do("staff", SettleQuestion(**life.on))
        life.town.portal.set_clock(life.case.updated_at.replace(minute=59))


def far_ahead(life):
    for count in (300, 400):
        yield ExtendCase(**life.on, until=days(count), reason="Måling")


def short_notice(life):
    for count in (1, 2):
        missing = [{"code": "other", "text": "Hvor dypt?"}]
        yield RequestInformation(**life.on, missing=missing, due_on=days(count))


def somebody_comes(life):
    for day in DAYS[:2]:
        shut_off(life, day)
        yield CloseCase(**life.on)


def odd_time(life):
    order_id = shut_off(life)["shut_off"]
    for hour in (2, 3):
        yield orders.MoveOrder(
            order_id=order_id, wanted=WantedTime(day=DAYS[0], from_=time(hour), to=time(hour + 1))
        )


def longer_outage(life):
    order_id = water_left_off(life)
    for day in DAYS[1:]:
        yield orders.MoveOrder(order_id=order_id, wanted=WantedTime(day=day, from_=time(12)))


def before_window(life):
    order_id = shut_off(life)["shut_off"]
    for day in DAYS[1:]:
        wanted = WantedTime(day=day, from_=time(8))
        life.do("staff", orders.MoveOrder(order_id=order_id, wanted=wanted))
        yield orders.CompleteOrder(order_id=order_id)


def meter_date_early(life):
    life.others.swap_meter()
    for count in (-120, -130):
        yield ReportMeterWork(case_id=next(iter(life.others.swaps)), done_on=days(count))


def owner_may_comment(life):
    for count in (21, 28):
        case = life.others.give_notice(respond_by=days(count))
        terms = {"text": "Tett røret", "legal_basis": "Vilkårene", "repair_by": days(60)}
        yield IssueRepairOrder(case_id=case.case_id, **terms)


def sent_to_firm(life):
    life.approve()
    for letter in [each for each in life.entries if each.direction == "outgoing"][-2:]:
        terms = {"basis": "PERSONLIGE_FORHOLD", "reason": "Helse", "scope": "party"}
        yield ShieldDocument(document_id=letter.document_id, **terms)


def quotes_shielded(life):
    life.message("a")
    life.shield(life.last("message").entry)
    for start in ("Dere skriver", "Som dere vet"):
        yield SendMessage(**life.on, kind="notice", text=f"{start}: {life.last('message')}")


def names_protected(life):
    life.shield(life.last("owner_name").entry)
    for start in ("Vi har ringt", "Gi beskjed til"):
        yield SendMessage(**life.on, kind="notice", text=f"{start} {life.last('owner_name')}")


def replaces_redacted(life):
    entry = life.entries[1].document_id
    life.shield(entry)
    for title in ("Uten navn", "Uten helse"):
        request = RedactDocument(document_id=entry, title=title, areas=[{"page": 1}])
        life.call("staff", request.model_copy(update={"confirmed": SURE}))
        yield request


def unread_message(life):
    for _ in range(2):
        life.do("a", SendMessage(**life.on, kind="notice", text="Ny trasé"))
        yield ProposeDecision(**life.on, outcome="approved", text="Godkjent")


def area(life):
    for kommunenr in ("0301", "5001"):
        values = {"properties": [PLACE | {"kommunenr": kommunenr}]}
        yield RegisterCase(type="RORM", channel="paper", received_on=days(0), values=values, **TO)


def postcode_missing(life):
    paper = {"type": "RORM", "channel": "paper", "received_on": days(0)}
    for address in ("Storgata 5", "Postboks 5003\nBergen"):
        to = TO | {"postal_address": address}
        yield RegisterCase(**paper, **to, values={"properties": [PLACE]})


def set_roles(life, who, *roles):
    life.do("staff", ChangeStaffRoles(person_id=life.town.people[who], roles=roles))
    life.town.refresh("staff")


def approvers_away(life):
    set_roles(life, "staff", *ROLES["staff"], "approver")
    people = {"person_id": life.town.people["approver"], "stand_in_id": life.town.people["staff"]}
    life.do("staff", AddAbsence(**people, starts_on=days(0), ends_on=days(9)))
    yield ProposeDecision(**life.on, outcome="approved", text="Godkjent")


def nobody_decides(life):
    set_roles(life, "staff", *ROLES["staff"], "approver")
    set_roles(life, "approver", "archivist")
    yield ProposeDecision(**life.on, outcome="approved", text="Godkjent")


def work_not_done(life):
    life.approve()
    yield CloseCase(**life.on)


def water_off(life):
    for day in DAYS[:2]:
        turn_on = water_left_off(life, day)
        life.do("staff", orders.RejectOrder(order_id=turn_on, reason="Frost", confirmed=SURE))
        yield CloseCase(**life.on)
        life.order("a", "turn_on", day)
        turn_on = {"order_id": next(x.order_id for x in life.case.orders if x.status == "sent")}
        life.do("staff", orders.AcceptOrder(**turn_on))
        life.do("staff", orders.CompleteOrder(**turn_on, confirmed=SURE))


def turn_on_pending(life):
    water_left_off(life)
    for item in life.case.checklist.items:
        life.do("staff", CheckItem(**life.on, item=item.item, approved=True, reason="Unødvendig"))
    life.do("a", DeliverCompletion(**life.on))
    yield ApproveDocumentation(**life.on)


def not_in_order(life):
    life.approve()
    for day in DAYS[:2]:
        life.order("a", "inspection", day)
        on = {"order_id": life.case.orders[-1].order_id}
        life.do("staff", orders.AcceptOrder(**on))
        life.do("staff", orders.ReportFault(**on, reason="For grunt"))
        yield CloseCase(**life.on)


def water_stays_off(life):
    yield orders.RejectOrder(order_id=water_left_off(life), reason="Frost")


def who_turns_on(life):
    yield orders.CancelOrder(order_id=water_left_off(life), reason="Eieren")


def document_not_sent(life):
    yield CloseCase(case_id=life.others.register("VAKART").case_id)


def dispensation_open(life):
    yield AcceptNotice(case_id=life.others.register("RORM", needs_dispensation=True).case_id)


def meter_in_doubt(life):
    life.others.swap_meter()
    for number in ("777", "888"):
        numbers = {"old_meter_number": number, "new_meter_number": f"9{number}"}
        done = {"fitted_on": str(days(-4)), "old_meter_reading": 600}
        case = life.others.register("VMAL", meter_work="replace", **done, **numbers)
        yield AcceptNotice(case_id=case.case_id)


def meter_answer(life):
    life.others.swap_meter()
    for number in ("777", "888"):
        yield ReportMeterWork(case_id=next(iter(life.others.swaps)), old_meter_number=number)


def meter_job_repeated(life):
    life.others.swap_meter()
    life.others.meter -= 1
    life.others.swap_meter()
    yield ReportMeterWork(case_id=[*life.others.swaps][-1])


def already_announced(life):
    notice = WritePublicNotice(kind="acute_closure", area="Havna", incident=reported(life))
    for _ in range(2):
        publish(life, life.call("staff", notice))
        draft = life.call("staff", notice)
        yield PublishPublicNotice(notice_id=draft.notice_id, version_token=draft.desk.version_token)


def ends_whole_area(life):
    first = life.call("staff", WritePublicNotice(kind="acute_closure", area="Havna"))
    publish(life, first)
    for area in ("Kaia", "Bryggen"):
        yield WritePublicNotice(kind="water_back", area=area, follows=first.notice_id)


def covers_ended_part(life):
    whole = {"kind": "acute_closure", "area": "Havna", "shapes": squares({0, 2, 4})}
    first = life.call("staff", WritePublicNotice(**whole))
    publish(life, first)

    def follow(**content):
        found = life.call("staff", GetPublicNotice(utility=UTILITY, notice_id=first.notice_id))
        return life.call("staff", WritePublicNotice(**content, follows=found.items[0].notice_id))

    for area, house in (("Kaia", 0), ("Bryggen", 2)):
        publish(life, follow(kind="water_back", area=area, shapes=squares({house})))
        yield PublishPublicNotice(notice_id=follow(**whole, correction=True).notice_id)


def named_not_drawn(life):
    first = life.call(
        "staff", WritePublicNotice(kind="acute_closure", area="Havna", shapes=squares({0}))
    )
    publish(life, first)
    notice_id = ""
    for area in ("Havna, Kaia", "Havna, Bryggen"):
        content = {"kind": "acute_closure", "area": area, "follows": first.notice_id}
        notice_id = life.call(
            "staff", WritePublicNotice(**content, notice_id=notice_id, correction=True)
        ).notice_id
        yield PublishPublicNotice(notice_id=notice_id)


def about_reports(life, **place):
    incident = ""
    for _ in range(2):
        report = WriteDownReport(
            place={"address": "Havna", **place}, description="Hull", severity=2
        )
        reference = life.call("staff", report).reference
        if incident:
            life.call("staff", JoinIncidents(reference=reference, into=incident))
        incident = incident or reference
        notice = WritePublicNotice(kind="acute_closure", area="Havna", incident=incident)
        yield PublishPublicNotice(notice_id=life.call("staff", notice).notice_id)


def reports_without_position(life):
    return about_reports(life)


def reports_outside(life):
    return about_reports(life, lat=60.39, lon=5.32)


def items_withheld(life):
    text = "Eieren ligger på sykehus til våren"
    life.do("a", SendMessage(**life.on, kind="notice", text=text))
    entry = life.entries[-1].document_id
    life.do("staff", RequestInformation(**life.on, missing=[{"text": text}]))
    life.shield(entry)
    sides = [{"side": side, "by": "Leder", "how": "phone"} for side in ("former", "new")]
    yield TransferCase(**life.on, orgnr=ORGNRS["b"], reason="Konkurs", confirmations=sides)


def orders_cancelled(life):
    for day in DAYS[:2]:
        shut_off(life, day)
        yield ReverseDecision(**life.on, reason="Feil", **REVERSAL)


def approval_is_lost(life):
    life.approve()
    yield ReverseDecision(**life.on, reason="Feil", ground="no_detriment")


def case_held(life):
    order_id = shut_off(life)["shut_off"]
    for _ in range(2):
        life.project.send("DISP")
        yield orders.AcceptOrder(order_id=order_id)


def not_granted(life):
    life.approve()
    for _ in range(2):
        life.project.send("DISP")
        yield CloseCase(**life.on)


def reversal_appealed(life):
    life.approve()
    life.reverse()
    for _ in range(2):
        life.town.submit("KLAGE", followed_case=life.town.number)
        yield ProposeDecision(**life.on, outcome="approved", text="Godkjent")


def period_has_ended(life):
    case = life.town.submit("MIDL", planned_start="2027-01-11", planned_end="2027-02-24")
    life.others.call(AssignCase(case_id=case.case_id))
    life.others.wait(52)
    yield ProposeDecision(case_id=case.case_id, outcome="approved", text="Godkjent")


def turn_on_shifted(life):
    order_id = shut_off(life)["shut_off"]
    for day in DAYS[1:]:
        yield orders.MoveOrder(order_id=order_id, wanted=WantedTime(day=day, from_=time(12)))


def far_away(life):
    life.call("staff", DescribeUtility(centre={"lat": 60.4, "lon": 5.3}))
    zone = {"name": "Fjern", "email": "fjern@liv.example", "phone": "55000000"}
    around = [(100_000, 6_500_000), (500_000, 6_500_000), (300_000, 6_900_000)]
    life.call("staff", SetZone(code="rundt", **zone, polygons=[around]))
    for east in (597_000, 697_000):
        ring = [(east, 6_700_000), (east + 100, 6_700_000), (east + 100, 6_700_100)]
        yield SetZone(code="fjern", **zone, polygons=[ring])


def translation_unchanged(life):
    before = life.call("staff", GetStandardText(text_id="basis-terms"))
    renamed = {"title": {"nb": "Ny tittel"}, "text": before.text, "prefilled": True}
    before = life.call("staff", ChangeStandardText(text_id=before.text_id, **renamed))
    for text in ("Egne vilkår", "Andre vilkår"):
        content = {"title": before.title, "text": before.text | {"nb": text}, "prefilled": True}
        yield ChangeStandardText(text_id=before.text_id, **content, seen=before.version)


def shifts_change(life):
    officer = hire(
        life.town, "vakt@liv.example", mobile="+4790000301", staff_roles=["duty_officer"]
    )
    turns = {"hand_over": time(8), "days": 7, "people": [officer.person_id]}
    for count in (-1, 3):
        yield SetRotation(line="first", begins_on=days(count), **turns)


QUESTIONS = [
    *(turn_on_shifted, far_away, translation_unchanged, shifts_change),
    *(period_has_ended, postcode_missing, names_protected, replaces_redacted),
    *(reversal_appealed, not_granted, orders_cancelled, approval_is_lost, case_held),
    *(question_open, far_ahead, short_notice, somebody_comes, odd_time, longer_outage, area),
    *(before_window, meter_date_early, owner_may_comment, sent_to_firm, quotes_shielded),
    *(unread_message, approvers_away, nobody_decides, work_not_done, water_off, turn_on_pending),
    *(not_in_order, water_stays_off, who_turns_on, document_not_sent, dispensation_open),
    *(meter_in_doubt, meter_answer, meter_job_repeated, already_announced, items_withheld),
    named_not_drawn,
    *(ends_whole_area, covers_ended_part, reports_without_position, reports_outside),
]


def send(life, request, confirmed):
    senders = {IssueRepairOrder: "approver", ReverseDecision: "approver", orders.CancelOrder: "a"}
    who = senders.get(type(request), "staff")
    life.call(who, request.model_copy(update={"confirmed": [*confirmed]}) if confirmed else request)


def asked(life, request, confirmed):
    with pytest.raises(RemoteRefusal) as refusal:
        send(life, request, confirmed)
    return {each.facts["fingerprint"] for each in refusal.value.errors}


def checks(fingerprints):
    return {each.partition(":")[0] for each in fingerprints}


def test_every_question_is_in_the_table():
    source = "".join(each.read_text() for each in Path(services.__file__).parent.rglob("*.py"))
    named = {*re.findall(r'Question\(\s*"(\w+)"', source)}
    assert named <= {"objections", "warnings", *(each.__name__ for each in QUESTIONS)}


@pytest.mark.parametrize("question", QUESTIONS)
def test_a_confirmation_holds_for_that_question_about_those_facts(life, question):
    requests, code = question(life), question.__name__
    request = next(requests)
    first = asked(life, request, [])
    own = {each for each in first if each.startswith(f"{code}:")}
    misplaced = {each.replace(code, other.__name__) for each in own for other in QUESTIONS} - own
    assert checks(asked(life, request, first - own | misplaced | {f"{code}:other"})) == {code}

    second = set()
    if changed := next(requests, None):
        request, second = changed, asked(life, changed, first)
        assert code in checks(second)
    send(life, request, first | second)


def test_the_redaction_page_asks_before_it_replaces_a_copy(life):
    entry = life.last("owner_name").entry
    life.shield(entry)
    path, phrase = (
        f"/saker/{life.case.case_id}/dokumenter/{entry}/sladd",
        str(life.last("owner_name")),
    )
    form = {"title": "Uten navn", "phrases": phrase}
    assert life.town.post(path, form | {"reviewed": phrase}).status_code == 303
    page = life.town.post(path, form | {"reviewed": phrase})
    assert "erstatter «Uten navn»" in page.text
    sent_back = dict(re.findall(r'name="(confirmed|reviewed)"\s+value="(.*?)"', page.text))
    assert life.town.post(path, form | sent_back).status_code == 303


def test_closing_asks_about_water_that_was_shut_off_while_the_page_was_open(life):
    ids, path = shut_off(life), f"/saker/{life.case.case_id}/avslutt"

    def close(page=None):
        ticked = re.search(r'name="confirmed"\s+value="(.*?)"', page.text)[1] if page else ""
        return life.town.post(path, {"confirmed": ticked})

    page = close()
    life.do("staff", orders.AcceptOrder(order_id=ids["shut_off"]))
    life.do("staff", orders.CompleteOrder(order_id=ids["shut_off"], confirmed=SURE))
    life.do("staff", orders.RejectOrder(order_id=ids["turn_on"], reason="Frost", confirmed=SURE))
    page = close(page)
    assert "Vannet er stengt, og er ikke satt på igjen" in page.text
    close(page)
    assert life.others.reload(life.case).status == "closed"


@pytest.mark.parametrize(
    ("who", "action", "status"), [("staff", "reject", "rejected"), ("a", "cancel", "cancelled")]
)
def test_an_order_page_asks_before_the_water_is_left_off(life, who, action, status):
    order_id = water_left_off(life)
    path, form = f"/bestillinger/{order_id}/{action}", {"reason": "Eieren setter det på"}
    page = life.town.post(path, form, who=who)
    ticked = re.search(r'name="confirmed"\s+value="(.*?)"', page.text)[1]
    life.town.post(path, form | {"confirmed": ticked}, who=who)
    assert life.call("staff", orders.GetOrder(order_id=order_id)).status == status
