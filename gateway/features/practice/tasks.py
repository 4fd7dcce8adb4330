"""One case from its first answer to its end, ticked off from what has really happened to it."""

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
"""As the moves of a case are called, in the order they follow each other."""
OF_THE_FIRM = {"submit", "supplement", "deliver_completion", "deliver_item"}


@dataclass(frozen=True)
class Task:
    """A move, on which side it is made, and whether it has been."""

    name: TaskName
    portal: Portal
    done: bool


@dataclass(frozen=True)
class Progress:
    """How far the case has come that is led through; no `case_id` while none can be seen."""

    case_id: str
    tasks: list[Task]

    @property
    def next(self) -> Task | None:
        """What is to be done now; None when all is."""
        return next((task for task in self.tasks if not task.done), None)


async def progress_of(caller: Caller) -> Progress:
    """Of the case of that type which was worked on last."""
    found = await or_none(caller.call(ListCases(type=plan().practised_type, limit=1)))
    case_id = found.items[0].case_id if found and found.items else ""
    entries = await or_none(caller.call(GetTimeline(case_id=case_id))) if case_id else None
    happened = {entry.action for entry in entries.items} if entries else set()
    tasks = [
        Task(name, "contractor" if name in OF_THE_FIRM else "operator", name in happened)
        for name in get_args(TaskName)
    ]
    return Progress(case_id, tasks)
