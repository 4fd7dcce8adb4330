"""Operations on shift handover notes."""

from __future__ import annotations

from services.chassis.db.work import Work
from services.chassis.ids import new_id
from services.notify.contract.events.shift_notes import ShiftNoteWritten
from services.notify.contract.operations.shift_notes import ListShiftNotes, WriteShiftNote
from services.notify.contract.types.shift_notes import ShiftNote, ShiftNotes
from services.notify.incidents.model.shift_notes import ShiftNote as Row
from services.notify.incidents.store import shift_notes


def write_shift_note(request: WriteShiftNote, work: Work) -> ShiftNote:
    """Store a handover note, shown above the incident list until the next one."""
    by, utility = work.actor.name, work.actor.utility
    work.append(Row(id=new_id(), utility=utility, at=work.now, by_name=by, text=request.text))
    work.emit(ShiftNoteWritten(utility_id=utility, by=by))
    return ShiftNote(at=work.now, by=by, text=request.text)


def list_shift_notes(request: ListShiftNotes, work: Work) -> ShiftNotes:
    """List handover notes, newest first."""
    rows = shift_notes.latest(work.session, work.actor.utility, request.limit)
    return ShiftNotes(items=[ShiftNote(at=row.at, by=row.by_name, text=row.text) for row in rows])
