"""The probe's operations and event handlers, on three plain tables."""

from __future__ import annotations

import os
import signal
import time
from pathlib import Path

from sqlalchemy import text

from services.chassis.db import parked_events
from services.chassis.db.work import Work
from services.chassis.messages import Nothing
from services.chassis.messages.housekeeping import CanaryReply, ParkedEvents
from tests.wire.services.probe.contract.events import BellRung, NoteWritten
from tests.wire.services.probe.contract.operations import (
    Canary,
    Counted,
    CountEffects,
    CountGuesses,
    CountNotes,
    Echo,
    Echoed,
    ForgottenGuess,
    Guess,
    GuessInVain,
    Hold,
    IssueSecret,
    ListParked,
    ReplayParked,
    StaffOnly,
    WaitOn,
    WriteNote,
    WrongGuess,
)

TABLES = """
CREATE TABLE note (text text NOT NULL);
CREATE TABLE effect (text text NOT NULL);
CREATE TABLE guess (who text PRIMARY KEY, count integer NOT NULL);
"""


def canary(request: Canary, work: Work) -> CanaryReply:
    del request, work
    return CanaryReply(service="probe")


def list_parked(request: ListParked, work: Work) -> ParkedEvents:
    del request
    return parked_events.list_of(work.session, work.actor.utility)


def replay_parked(request: ReplayParked, work: Work) -> Nothing:
    parked_events.replay(work.session, request.event_id, work.actor.utility, work.now)
    return Nothing()


def echo(request: Echo, work: Work) -> Echoed:
    del work
    return Echoed(text=request.text)


def write_note(request: WriteNote, work: Work) -> Echoed:
    """Insert a note and emit its event, then fail if the request asks for it."""
    work.session.execute(text("INSERT INTO note VALUES (:t)"), {"t": request.text})
    work.emit(NoteWritten(text=request.text, then=request.then))
    if request.then == "break":
        raise RuntimeError("after emit")
    if request.then == "refuse":
        raise ForgottenGuess
    return Echoed(text=request.text)


def _count(who: str, work: Work) -> None:
    work.session.execute(
        text(
            "INSERT INTO guess VALUES (:w, 1) ON CONFLICT (who) DO UPDATE SET count=guess.count+1"
        ),
        {"w": who},
    )


def guess(request: Guess, work: Work) -> Nothing:
    """Count the guess and raise an error that commits the count."""
    _count(request.who, work)
    raise WrongGuess


def guess_in_vain(request: GuessInVain, work: Work) -> Nothing:
    """Count the guess and raise an error that rolls the count back."""
    _count(request.who, work)
    raise ForgottenGuess


def _number(work: Work, statement: str, value: str) -> Counted:
    return Counted(count=work.session.scalar(text(statement), {"v": value}) or 0)


def count_guesses(request: CountGuesses, work: Work) -> Counted:
    return _number(work, "SELECT count FROM guess WHERE who = :v", request.who)


def count_notes(request: CountNotes, work: Work) -> Counted:
    return _number(work, "SELECT count(*) FROM note WHERE text = :v", request.text)


def count_effects(request: CountEffects, work: Work) -> Counted:
    return _number(work, "SELECT count(*) FROM effect WHERE text = :v", request.text)


def wait_on(request: WaitOn, work: Work) -> Nothing:
    """Sleep in the database, then insert a marker note."""
    work.session.execute(text("SELECT pg_sleep(:s)"), {"s": request.sleep})
    work.session.execute(text("INSERT INTO note VALUES (:t)"), {"t": request.mark})
    return Nothing()


def hold(request: Hold, work: Work) -> Echoed:
    gate = Path(request.gate)
    with gate.open("a") as file:
        file.write("entered\n")
    while gate.exists():
        time.sleep(0.02)
    work.session.execute(text("INSERT INTO note VALUES (:t)"), {"t": request.gate})
    return Echoed(text="released")


def issue_secret(request: IssueSecret, work: Work) -> Echoed:
    del request, work
    return Echoed(text="open sesame")


def staff_only(request: StaffOnly, work: Work) -> Nothing:
    del request, work
    return Nothing()


def on_bell_rung(event: BellRung, work: Work) -> None:
    """Record the priority event's effect."""
    work.session.execute(text("INSERT INTO effect VALUES (:t)"), {"t": event.text})


def on_note_written(event: NoteWritten, work: Work) -> None:
    """Record one effect per event, or simulate the failure that `event.then` names.

    `poison` always raises, `poison:<file>` raises while the file exists, `kill` kills the process,
    and `wait:<file>` blocks while the file exists.
    """
    verb, _, flag = event.then.partition(":")
    if verb == "poison" and (not flag or Path(flag).exists()):
        raise ValueError("poison")
    while verb == "wait" and Path(flag).exists():
        time.sleep(0.02)
    if verb == "kill":
        os.kill(os.getpid(), signal.SIGKILL)
    work.session.execute(text("INSERT INTO effect VALUES (:t)"), {"t": event.text})
