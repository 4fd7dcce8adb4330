"""Set up the demo utility, and import the firms and people that the other scenarios use."""

from __future__ import annotations

from collections.abc import Iterable
from typing import Any

from deploy.local.demo import world
from deploy.local.demo.history.timeline import Script, Story, Timeline, read_content
from deploy.local.demo.world import UTILITY, Step
from services.cases.contract.operations.rules import SetRules
from services.chassis.messages import Actor
from services.identity.contract.operations.firms import ImportFirm
from services.identity.contract.operations.people import ImportPerson
from services.identity.contract.types.firms import FirmView
from services.identity.contract.types.people import PersonView

ACCOUNTS = ("firms", "people", "staff")
FOUNDED = 840
"""The utility's age in working days. One case must be old enough to lapse (three years)."""
LAST_YEAR = 242
"""The age of the active demo accounts in working days, below the inactivity warning limit."""


class People:
    """The demo's actors by email address, added as their accounts are imported."""

    def __init__(self, timeline: Timeline) -> None:
        small, self.added = world.read_world(), read_content("people")
        self.world = {**small, **{part: small[part] + self.added[part] for part in ACCOUNTS}}
        self.actors: dict[str, Actor] = {}
        self._timeline = timeline
        self._script = Script(timeline, "people")
        self._firms: dict[str, FirmView] = {}

    def __getitem__(self, email: str) -> Actor:
        return self.actors[email]

    def story(self) -> Story:
        """Create the utilities, firms and accounts, up to this week's registrations."""
        timeline = self._timeline
        yield timeline.at(FOUNDED, 6)
        first = list(world.system_steps({**self.world, **self.added["founders"]}))
        self._send(step for step in first if not isinstance(step[1], SetRules))
        yield timeline.at(LAST_YEAR, 6)
        # The opening date is fixed, and may be later than the oldest case.
        self._send(step for step in first if isinstance(step[1], SetRules))
        self._send(world.account_steps(self.world))
        self.send_as_staff(world.staff_steps(self.world))
        for firm in self.added["waiting"]:
            yield self._script.during(firm["ago"])
            self._register(firm)
        yield timeline.end
        ids = {email: actor.user_id for email, actor in self.actors.items()}
        self.send_as_staff(world.roster_steps(self.world, ids))

    def send_as_staff(self, steps: Iterable[Step]) -> None:
        """Send set-up requests: the news as the editor, the rest as the administrator."""
        for _, request in steps:
            is_news = request.operation().endswith("_news")
            self._script.call(request, self.staff("editor" if is_news else "administrator")[0])

    def staff(self, role: str) -> list[Actor]:
        """Return the utility's current staff with that role."""
        former = {each["email"] for each in self.added["founders"]["staff"]}
        current = (actor for email, actor in self.actors.items() if email not in former)
        return [actor for actor in current if actor.audience == "operator" and actor.has(role)]

    def _register(self, firm: dict[str, Any]) -> None:
        waiting = world.import_firm(UTILITY, firm).model_copy(update={"status": "waiting"})
        admin = {**firm["admin"], "firm": firm["orgnr"], "roles": ["firm_admin"]}
        person = world.import_person(admin, self.world["password"], UTILITY)
        self._send([("firm", waiting), ("person", person)])

    def _send(self, steps: Iterable[Step]) -> None:
        for key, request in steps:
            utility = getattr(request, "utility", "") or key
            reply = self._script.call(request, Actor.system("Demo", utility))
            if isinstance(request, ImportFirm) and utility == UTILITY:
                self._firms[request.orgnr] = reply
            elif isinstance(request, ImportPerson) and utility == UTILITY:
                self.actors[request.email] = self._actor(request, reply)

    def _actor(self, request: ImportPerson, person: PersonView) -> Actor:
        known: dict[str, Any] = {"user_id": person.person_id, "name": person.name}
        if not request.firm_orgnr:
            roles = frozenset(request.staff_roles)
            return Actor(audience="operator", utility=UTILITY, roles=roles, **known)
        firm = self._firms[request.firm_orgnr]
        return Actor(
            audience="contractor",
            utility=UTILITY,
            roles=frozenset(request.firm_roles),
            firm_id=firm.firm_id,
            firm_name=firm.name,
            firm_orgnr=firm.orgnr,
            firm_approved=firm.status == "approved",
            professions=frozenset(firm.professions),
            **known,
        )
