"""The guided exercise of a training sandbox: a task list ticked off from a case's timeline."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Literal, get_args

from gateway.features.practice.plan import plan
from gateway.platform.rpc import or_none
from gateway.platform.session import Caller
from gateway.settings import Portal
from services.cases.contract.operations.reading import GetTimeline, ListCases

TaskName = Literal[
    "submit",
    "assign",
    "request_information",
    "supplement",
    "accept_notice",
    "deliver_completion",
    "deliver_item",
    "approve_documentation",
]
"""The exercise's case actions, in order."""
FIRM_TASKS = {"submit", "supplement", "deliver_completion", "deliver_item"}


@dataclass(frozen=True)
class Task:
    """An exercise task: a case action, the portal where it is done, and whether it is complete."""

    name: TaskName
    portal: Portal
    done: bool


@dataclass(frozen=True)
class Progress:
    """The progress of the guided exercise. `case_id` is empty while no case is visible."""

    case_id: str
    tasks: list[Task]

    @property
    def next(self) -> Task | None:
        """The first incomplete task, or None if all are done."""
        return next((task for task in self.tasks if not task.done), None)


async def progress_of(caller: Caller) -> Progress:
    """Return the exercise's progress on the most recently updated case of the exercise's type."""
    found = await or_none(caller.call(ListCases(type=plan().practised_type, limit=1)))
    case_id = found.items[0].case_id if found and found.items else ""
    entries = await or_none(caller.call(GetTimeline(case_id=case_id))) if case_id else None
    happened = {entry.action for entry in entries.items} if entries else set()
    tasks = [
        Task(name, "contractor" if name in FIRM_TASKS else "operator", name in happened)
        for name in get_args(TaskName)
    ]
    return Progress(case_id, tasks)
