"""Simulated incoming calls: connecting the caller, voicemail and fallback."""

from __future__ import annotations

from typing import Any

from .outside import PERSON, PORTAL_NUMBER, Portal, Sandbox, until

COLLEAGUE, OTHER = "+4790000007", "+4790000008"
VOICE = "/hooks/twilio/voice/incoming"
DIAL = f"""<Response><Dial action="{VOICE}/after" timeout="20">
  <Number url="{VOICE}/screen">{COLLEAGUE}</Number><Number url="{VOICE}/screen">{OTHER}</Number>
</Dial></Response>"""
SCREEN = (
    """<Response><Gather numDigits="1" action="/hooks/twilio/voice/taken"/><Hangup/></Response>"""
)


def place_call(sandbox: Sandbox, **more: Any) -> str:
    """Place an incoming call and return its id."""
    answer = sandbox.http.post("/api/ring", json={"from": PERSON, **more})
    assert answer.status_code == 201, answer.text
    return str(answer.json()["id"])


def call_to(sandbox: Sandbox, person: str) -> Any:
    """Wait for a call to this person that is waiting for a keypress, and return it."""
    return until(lambda: next((c for c in sandbox.messages(person) if c["listening"]), None))


def test_a_caller_is_put_through_to_the_first_who_accepts(sandbox: Sandbox, portal: Portal) -> None:
    portal.will_answer(VOICE, DIAL)
    portal.will_answer(f"{VOICE}/screen", SCREEN)
    portal.will_answer("/hooks/twilio/voice/taken", "<Response/>")
    portal.will_answer(f"{VOICE}/after", "<Response><Hangup/></Response>")
    call = place_call(sandbox)
    leg, other = call_to(sandbox, COLLEAGUE), call_to(sandbox, OTHER)
    assert leg["from"] == PERSON
    sandbox.press(leg["id"], "1")
    until(lambda: sandbox.http.get(f"/api/messages/{other['id']}").json()["status"] == "canceled")
    assert portal.at(f"{VOICE}/after") == []
    sandbox.http.post("/api/hangup", json={"call": leg["id"]})
    (reported,) = until(lambda: portal.at(f"{VOICE}/after"))
    assert (reported["DialBridged"], reported["DialCallStatus"]) == ("true", "completed")
    assert (reported["CallSid"], reported["From"], reported["To"]) == (call, PERSON, PORTAL_NUMBER)
    (ended,) = until(lambda: portal.at(f"{VOICE}/ended"))
    assert (ended["CallSid"], ended["Direction"]) == (call, "inbound")
    assert all(each.signed for each in portal.told)


def test_unanswered_caller_leaves_a_message(sandbox: Sandbox, portal: Portal) -> None:
    record = f'<Response><Record recordingStatusCallback="{VOICE}/recorded?ref=1"/></Response>'
    portal.will_answer(VOICE, DIAL)
    portal.will_answer(f"{VOICE}/after", record)
    for person in (COLLEAGUE, OTHER):
        sandbox.fault("call", "busy", to=person, count=1)
        portal.will_answer(f"{VOICE}/screen", "<Response><Hangup/></Response>")
    call = place_call(sandbox)
    (reported,) = until(lambda: portal.at(f"{VOICE}/after"))
    assert reported["DialBridged"] == "false"
    until(lambda: sandbox.http.get(f"/api/messages/{call}").json()["listening"])
    sandbox.http.post("/api/hangup", json={"call": call})
    (recorded,) = until(lambda: portal.at(f"{VOICE}/recorded"))
    assert recorded["RecordingSid"].startswith("RE")


def test_fallback_dials_while_the_portal_is_down(sandbox: Sandbox, portal: Portal) -> None:
    portal.will_answer(VOICE, (503, ""))
    portal.will_answer("/static.xml", f"<Response><Dial>{COLLEAGUE}</Dial></Response>")
    call = place_call(sandbox, fallback=f"{portal.root}/static.xml")
    leg = until(lambda: next(iter(sandbox.messages(COLLEAGUE)), None))
    until(lambda: sandbox.http.get(f"/api/messages/{leg['id']}").json()["status"] == "in-progress")
    sandbox.http.post("/api/hangup", json={"call": call})
    until(lambda: sandbox.http.get(f"/api/messages/{leg['id']}").json()["status"] == "completed")
