"""The probe's entrypoints."""

from services.chassis.transport import UnitOfWork, expose, listen
from services.chassis.transport.batches import expose_batch
from tests.wire.services.probe import operations


class ProbeService:
    """A service with one operation for each guarantee of the chassis."""

    name = "probe"
    unit_of_work = UnitOfWork()

    batch = expose_batch()
    canary = expose(operations.canary)
    list_parked = expose(operations.list_parked)
    replay_parked = expose(operations.replay_parked)
    echo = expose(operations.echo)
    write_note = expose(operations.write_note)
    guess = expose(operations.guess)
    guess_in_vain = expose(operations.guess_in_vain)
    count_guesses = expose(operations.count_guesses)
    count_notes = expose(operations.count_notes)
    count_effects = expose(operations.count_effects)
    wait_on = expose(operations.wait_on)
    hold = expose(operations.hold)
    issue_secret = expose(operations.issue_secret)
    staff_only = expose(operations.staff_only)

    on_note_written = listen(operations.on_note_written)
    on_bell_rung = listen(operations.on_bell_rung, ahead=True)
