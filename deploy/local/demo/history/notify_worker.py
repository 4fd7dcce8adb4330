"""The notify worker: past messages are recorded as delivered and reach no provider."""

from __future__ import annotations

import sys
from dataclasses import dataclass, replace
from typing import get_args

from deploy.local.demo.history.worker import Worker, serve
from services.chassis import clock
from services.chassis.wake import on_wake
from services.notify.delivery import lanes
from services.notify.delivery.enqueue import LANES
from services.notify.delivery.rules.delivery import Urgency
from services.notify.delivery.rules.outcome import Accepted
from services.notify.delivery.store import deliveries

FINAL_STATUS = {"sms": "delivered", "call": "completed"}


@dataclass
class Lane:
    """A stand-in for notify's delivery queue of one urgency, with a flag for pending work."""

    urgency: Urgency
    is_idle: bool = True

    def wake_up(self) -> None:
        """Note that a delivery is due."""
        self.is_idle = False

    def drain(self) -> None:
        """Claim the due deliveries and record them as successfully delivered."""
        self.is_idle = True
        while tasks := lanes.claim(self.urgency, lanes.MAILS_AT_ONCE):
            if mails := [task for task in tasks if task.channel == "email"]:
                deliveries.note_mails_sent(mails, clock.now())
            for task in tasks:
                if status := FINAL_STATUS.get(task.channel):
                    answer = Accepted(f"demo-{task.delivery_id}", status)
                    lanes.finish(task, answer)
                    lanes.finish(replace(task, step="look_up"), answer)


class NotifyWorker(Worker):
    """The notify worker. It completes every delivery, so the real service sends none."""

    def __init__(self, name: str) -> None:
        super().__init__(name)
        self._lanes = [Lane(urgency) for urgency in get_args(Urgency)]
        for lane in self._lanes:
            on_wake(LANES[lane.urgency], lane)

    def sweep(self, *names: str) -> None:
        """Run the periodic tasks, then mark every delivery queue as having work.

        A postponed delivery does not signal its queue when it becomes due.
        """
        super().sweep(*names)
        for lane in self._lanes:
            lane.wake_up()

    def follow_up(self) -> None:
        """Drain the delivery queues in which the job created work."""
        for lane in self._lanes:
            if not lane.is_idle:
                lane.drain()


if __name__ == "__main__":
    serve(NotifyWorker, sys.argv[1], int(sys.argv[2]))
