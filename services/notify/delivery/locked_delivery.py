"""The state transitions of a delivery: claiming, provider responses, callbacks and bounces."""

from __future__ import annotations

from dataclasses import replace
from datetime import datetime, timedelta

from services.chassis.db.work import Work
from services.chassis.messages import is_practice
from services.chassis.wake import wake_later
from services.notify.contract.events.contacts import AddressBounced
from services.notify.contract.telephony import is_blocked_by_recipient
from services.notify.delivery import paging
from services.notify.delivery.enqueue import LANES, readdress
from services.notify.delivery.messages.catalogue import messages
from services.notify.delivery.model.deliveries import Delivery, RejectedAccount
from services.notify.delivery.rules.account_faults import OTHERS_FIRST, pause_after_bounce
from services.notify.delivery.rules.call_limits import RATE_WINDOW, free_at
from services.notify.delivery.rules.callback import furthest, state_for_status
from services.notify.delivery.rules.daytime import Daytime
from services.notify.delivery.rules.delivery import (
    FINAL_STATES,
    MAX_ATTEMPTS,
    UNKNOWN_PAUSE,
    Due,
    State,
    Step,
    check_after_acceptance,
    next_step,
    pause_before_retry,
)
from services.notify.delivery.rules.outcome import (
    Accepted,
    AccountFault,
    NeverSeen,
    NotTaken,
    Outcome,
    Refused,
    Unknown,
)
from services.notify.delivery.store import (
    account_faults,
    callbacks,
    deliveries,
    phone_use,
    preferences,
    sms_blocks,
    text_slots,
)
from services.notify.delivery.store.deliveries import NewDelivery, Task
from services.notify.directory import store as contacts
from services.notify.settings import text_hours, text_pace


class LockedDelivery:
    """A delivery row, locked until the transaction ends."""

    def __init__(self, work: Work, row: Delivery) -> None:
        self.work = work
        self.row = row
        self._paging = paging.hooks()

    @classmethod
    def load(cls, work: Work, delivery_id: str) -> LockedDelivery | None:
        """Lock and return the delivery, or None if it does not exist."""
        row = deliveries.lock(work.session, delivery_id)
        return cls(work, row) if row else None

    @classmethod
    def load_by_provider_id(
        cls, work: Work, provider_id: str, delivery_id: str
    ) -> LockedDelivery | None:
        """Lock and return the delivery with this provider id.

        If the provider's response was lost, find the delivery by `delivery_id` and store the
        provider id on it.
        """
        row = callbacks.lock_by_provider_id(work.session, provider_id)
        if row is not None:
            return cls(work, row)
        unnamed = cls.load(work, delivery_id) if delivery_id else None
        lost = callbacks.last_unanswered(work.session, delivery_id) if unnamed else None
        if unnamed is None or lost is None:
            return None
        unnamed._store_provider_id(lost, provider_id)
        return unnamed

    @property
    def is_due(self) -> bool:
        """Whether the delivery is still due, and not claimed or postponed by another worker."""
        due_at = self.row.execute_after
        return due_at is not None and due_at <= self.work.now

    def claim(self) -> Task | None:
        """Return the task to perform for this due delivery, or None if it was ended or
        postponed.
        """
        row, work = self.row, self.work
        if is_practice(row.utility):
            self._simulate()
            return None
        pause = self._pause()
        if pause and row.expires_at and row.expires_at <= work.now:
            account_faults.extend_waiting(work.session, row.channel, work.now)
            work.session.refresh(row)
        step = self._next_step()
        if step == "expire" and row.state == "sent":
            if row.channel == "call" and row.provider_id:
                return deliveries.take(work.session, row.id, "end_ringing", work.now)
            row.execute_after = None
        elif step == "expire":
            self._end("expired", row.problem or "too late")
        elif step == "give_up":
            self._fail(row.problem or "no answer")
        elif step == "look_up":
            return deliveries.take(work.session, row.id, "look_up", work.now)
        elif self.follow_capacity():
            return self._take_to_send(pause)
        return None

    def _take_to_send(self, pause: RejectedAccount | None) -> Task | None:
        row, work = self.row, self.work
        if later := self._morning() or self._phone_free_at():
            row.execute_after = later
        elif pause:
            return self._take_as_probe(pause)
        elif slot := self._text_slot():
            row.execute_after = slot
        else:
            return deliveries.take(work.session, row.id, "send", work.now)
        return None

    def follow_capacity(self) -> bool:
        """Use the recipient's present address, or end the delivery if they have lost the right."""
        row = self.row
        if row.capacity is None:
            return True
        holder = readdress(self.work, NewDelivery.copy_of(row))
        if holder is None or not holder.address(row.channel):
            self._end("expired", "no longer the recipient")
            return False
        row.recipient, row.holder_revision = holder.address(row.channel), holder.revision
        self.work.session.flush()
        return True

    def _pause(self) -> RejectedAccount | None:
        """Return the account fault that pauses this delivery. Emergencies are never paused."""
        if self.row.urgency == "emergency" or self.row.state != "waiting":
            return None
        return account_faults.find(self.work.session, self.row.channel)

    def _take_as_probe(self, pause: RejectedAccount) -> Task | None:
        row, work = self.row, self.work
        is_new_code = row.urgency == "code" and row.problem is None
        if not account_faults.take_probe(work.session, pause, work.now, early=is_new_code):
            return None
        return replace(deliveries.take(work.session, row.id, "send", work.now), is_probe=True)

    def _simulate(self) -> None:
        """Mark a delivery made in practice mode as delivered, without contacting a provider."""
        row, now = self.row, self.work.now
        self._paging.simulated(self.work, row)
        row.sent_at = now
        self._end("delivered", None)

    def _next_step(self) -> Step:
        """Return the next step by the retry rules, or "expire" if the delivery is no longer
        needed.
        """
        row = self.row
        if self._is_unwanted():
            return "expire"
        due = Due(row.urgency, row.channel, row.state, row.attempts, row.expires_at)
        return next_step(due, self.work.now)

    def _is_unwanted(self) -> bool:
        """Return whether the incident was acknowledged, or the reminder's case has changed
        status.
        """
        row, session = self.row, self.work.session
        if not self._paging.is_wanted(self.work, row):
            return True
        case = contacts.case_party(session, row.while_case) if row.while_case else None
        return case is not None and case.status != row.while_status

    def _morning(self) -> datetime | None:
        """Return the end of the recipient's quiet hours, or None if the delivery can be sent
        now.
        """
        kind = messages().get(self.row.message)
        is_text = self.row.channel == "sms" and self.row.urgency == "ordinary"
        if not is_text or kind is None or kind.at_night:
            return None
        hours = text_hours()
        everybodys = Daytime(hours.texts_from_hour, hours.texts_until_hour)
        own = preferences.daytime_of(self.work.session, self.row.person_id)
        return (own or everybodys).begins_after(self.work.now)

    def _text_slot(self) -> datetime | None:
        """Return the rate-limited send time of a non-urgent SMS, or None if it can be sent now."""
        is_paced = self.row.channel == "sms" and self.row.urgency in {"ordinary", "bulk"}
        pace = text_pace()
        if not (is_paced and pace.a_minute):
            return None
        return text_slots.reserve(self.work.session, self.row, pace, self.work.now)

    def _phone_free_at(self) -> datetime | None:
        """Return when a rate-limited phone may be called again, or None if it may be called now."""
        if self.row.channel != "call":
            return None
        session, phone = self.work.session, self.row.recipient
        phone_use.lock(session, phone)
        return free_at(1, phone_use.calls(session, phone, self.work.now - RATE_WINDOW))

    def finish(self, task: Task, outcome: Outcome | NeverSeen) -> None:
        """Record a task's outcome and schedule the next step.

        Never undoes a callback or a later attempt that happened in the meantime.
        """
        if task.step == "end_ringing":
            self._finish_cancellation(outcome)
            return
        if task.step == "send":
            self._note_attempt(task.attempt, outcome)
        if self.row.attempts != task.attempt:
            return
        is_over = self.row.state in FINAL_STATES
        match outcome:
            case Accepted():
                self._accept(task, outcome)
                if task.step == "send":
                    self._resume()
            case AccountFault() if not is_over:
                self._hold(task, outcome)
            case NotTaken(problem) if not is_over:
                requested = timedelta(
                    seconds=0 if task.urgency == "emergency" else outcome.retry_after
                )
                self._try_again(
                    problem, max(requested, pause_before_retry(task.urgency, task.attempt))
                )
            case NeverSeen() if not is_over and self.row.provider_id is None:
                self._try_again("never arrived at the provider", timedelta(0))
            case Refused("too late" as problem) if not is_over:
                self._end("expired", problem)
            case Refused() if not is_over:
                self._refuse(outcome)
            case Unknown(problem) if not is_over:
                self._wait(self.row.state, problem, UNKNOWN_PAUSE[task.urgency])
            case _:
                self.row.execute_after = None

    def _hold(self, task: Task, fault: AccountFault) -> None:
        """Pause the channel after an account fault, without counting the attempt.

        The attempt does count for an emergency, which must fail in order to escalate, and for a
        message that is rejected again after the provider has accepted another one. Otherwise such a
        message would pause the channel repeatedly.
        """
        row, session = self.row, self.work.session
        is_singled_out = row.problem == fault.problem and self._pause_has_ended(task)
        probe_at = account_faults.record(session, row.channel, fault, self.work.now)
        pause = probe_at + OTHERS_FIRST - self.work.now
        if row.urgency == "emergency":
            self._try_again(fault.problem, pause_before_retry(task.urgency, task.attempt))
        elif is_singled_out:
            retry = pause_before_retry(task.urgency, task.attempt)
            self._try_again(fault.problem, max(pause, retry))
        else:
            deliveries.release(session, [task])
            session.refresh(row)
            self._wait("waiting", fault.problem, pause)

    def _pause_has_ended(self, task: Task) -> bool:
        return not task.is_probe and account_faults.find(self.work.session, task.channel) is None

    def _resume(self) -> None:
        """End the channel's pause, if it has one."""
        session, channel = self.work.session, self.row.channel
        if account_faults.clear(session, channel):
            account_faults.extend_waiting(session, channel, self.work.now)
            account_faults.requeue_probes(session, channel)

    def _finish_cancellation(self, outcome: Outcome | NeverSeen) -> None:
        """Record an attempt to cancel a ringing call.

        A failure is not retried: if answered, the call says who acknowledged the incident.
        """
        if self.row.state == "sent":
            self.row.execute_after = None
            if isinstance(outcome, Accepted):
                self._end("expired", "taken meanwhile")

    def _note_attempt(self, number: int, outcome: Outcome | NeverSeen) -> None:
        result = {
            "ended_at": self.work.now,
            "outcome": type(outcome).__name__.lower(),
            "problem": getattr(outcome, "problem", None),
        }
        if isinstance(outcome, Accepted) and outcome.provider_id:
            result["provider_id"] = outcome.provider_id
        deliveries.note_attempt(self.work.session, self.row.id, number, **result)

    def _accept(self, task: Task, answer: Accepted) -> None:
        row, work = self.row, self.work
        row.sealed, row.sent_at = None, row.sent_at or work.now
        if task.step == "look_up" and row.provider_id != answer.provider_id:
            self._store_provider_id(task.attempt, answer.provider_id)
        row.provider_id = answer.provider_id or row.provider_id
        if row.state not in FINAL_STATES:
            row.state, row.problem, row.updated_at = "sent", None, work.now
            row.execute_after = None
            pause = check_after_acceptance(task.urgency, task.channel)
            if pause and task.step == "send":
                self._reschedule(pause)
        self._paging.accepted(work, row)
        if task.step == "look_up":
            self.advance(state_for_status(answer.status), "")
        early = callbacks.take_early(work.session, answer.provider_id)
        if early is not None:
            self.advance(early.state, early.error)

    def _store_provider_id(self, number: int, provider_id: str) -> None:
        self.row.provider_id = provider_id
        deliveries.note_attempt(self.work.session, self.row.id, number, provider_id=provider_id)

    def _try_again(self, problem: str, pause: timedelta) -> None:
        """Schedule a retry, or fail the delivery if it has no attempts left."""
        if self.row.attempts >= MAX_ATTEMPTS[self.row.urgency]:
            self._fail(problem)
            return
        self._wait("waiting", problem, pause)

    def _wait(self, state: State, problem: str, pause: timedelta) -> None:
        self.row.state, self.row.problem, self.row.updated_at = state, problem, self.work.now
        self._reschedule(pause)

    def _reschedule(self, pause: timedelta) -> None:
        """Reschedule the delivery.

        For one-time codes and emergencies, also wake the queue's worker at that exact time.
        """
        row, seconds = self.row, pause.total_seconds()
        row.execute_after = self.work.now + pause
        if row.urgency in {"code", "emergency"}:
            lane = LANES[row.urgency]
            self.work.after_commit.append(lambda: wake_later(lane, seconds))

    def bounce(self, outcome: AccountFault | Refused) -> None:
        """Apply a bounce. If our sender address was rejected, record an account fault and retry.

        The queue is not paused: our own server accepts such mail, so a test send would prove
        nothing.
        """
        row, work = self.row, self.work
        if row.state != "sent":
            return
        if isinstance(outcome, Refused):
            self._refuse(outcome)
            return
        account_faults.record(work.session, "sender", outcome, work.now)
        pause, kind = pause_after_bounce(row.attempts), messages().get(row.message)
        is_too_late = row.expires_at is not None and row.expires_at <= work.now + pause
        if kind is None or kind.secret or is_too_late:  # a secret is erased once it is sent
            self._fail(outcome.problem)
        else:
            self._try_again(outcome.problem, pause)

    def resend(self, provider_id: str, problem: str) -> bool:
        """Retry an SMS that the provider accepted and then dropped for a reason on our side.

        Return False if it must fail instead: an emergency escalates, and a secret is erased.
        """
        row, kind = self.row, messages().get(self.row.message)
        is_open = row.state not in FINAL_STATES and row.provider_id == provider_id
        if not is_open or row.urgency in {"emergency", "code"} or kind is None or kind.secret:
            return False
        self._note_attempt(row.attempts, NotTaken(problem))
        row.provider_id = None
        self._try_again(problem, pause_before_retry(row.urgency, row.attempts))
        return True

    def advance(self, state: State | None, error: str) -> None:
        """Apply a provider status. The state only moves forward, and None changes nothing.

        Any callback proves that the provider has the message, so a sent delivery is not resent.
        """
        row = self.row
        if state is None:
            return
        if row.state == "sent":
            in_vain = row.channel == "call" and not self._paging.is_wanted(self.work, row)
            row.execute_after = self.work.now if in_vain else None
        reached = furthest(row.state, state)
        if reached == row.state:
            return
        row.sent_at = row.sent_at or self.work.now
        if reached == "failed":
            self._fail(f"provider {error}" if error else "not delivered")
        else:
            self._end(reached, None)
        if (row.channel, reached) == ("sms", "delivered"):
            sms_blocks.clear(self.work.session, row.recipient, row.sent_at)

    def _fail(self, problem: str) -> None:
        self._end("failed", problem)
        if is_blocked_by_recipient(problem):
            at = self.row.sent_at or self.work.now
            sms_blocks.record(self.work.session, self.row.recipient, at, blocked=True)
        self._paging.failed(self.work, self.row)

    def _end(self, state: State, problem: str | None) -> None:
        """Set the delivery's state, unschedule it, and erase its secret."""
        row = self.row
        row.state, row.problem, row.updated_at = state, problem, self.work.now
        row.execute_after, row.sealed = None, None

    def _refuse(self, refusal: Refused) -> None:
        row = self.row
        self._fail(refusal.problem)
        if refusal.bad_address:
            bounced = AddressBounced(delivery_id=row.id, email=row.recipient, at=self.work.now)
            self.work.emit(bounced, utility=row.utility)
