"""Create or update a utility and invite its first administrator.

Run `python -m services.identity.set_up --help` with the identity service's settings. Omitted
options are left unchanged, so the command can be repeated.
"""

from __future__ import annotations

import argparse
import re
import sys
from collections.abc import Sequence
from typing import Any, get_args
from urllib.parse import urlsplit

from pydantic import ValidationError

from services.chassis.db.transaction import begin
from services.chassis.db.work import Work
from services.chassis.messages import Actor, Refusal
from services.identity.accounts.invitation import offer_place
from services.identity.catalogue.trades import offered
from services.identity.contract.operations.utilities import ConfigureUtility
from services.identity.contract.types.enums import Language
from services.identity.contract.types.utilities import UtilityView
from services.identity.people.views import configured_view
from services.identity.settings import identity_settings
from services.identity.store import staff, utilities
from services.identity.utilities.operations import configure_utility

CODE = re.compile(r"[a-z][a-z0-9]{1,29}")
LANGUAGES: tuple[Language, ...] = get_args(Language)
ADDRESSES = ("contractor_url", "operator_url")


class CannotSetUp(Exception):
    """A setup failure, with a one-sentence message for the operator."""


def arguments() -> argparse.ArgumentParser:
    """Build the command-line parser. Administrators configure everything else in the portal."""
    own = identity_settings()
    parser = argparse.ArgumentParser(
        prog="python -m services.identity.set_up",
        description="Make or change a utility, and let in its first administrator.",
    )
    say = parser.add_argument
    say("--utility", default=own.utility, help=f"its short name, a-z ({own.utility})")
    say("--name", help="as people know it: 'Nordvik Vann'")
    say("--short-name", help="where there is little room")
    say("--duty-phone", help="rung in an emergency, shown on every page")
    say("--language", choices=LANGUAGES, help="its own; all three are offered")
    say("--contractor-url", help=f"where firms log in ({own.public_url})")
    say("--operator-url", help=f"where its people log in ({own.operator_url})")
    say(
        "--professions",
        nargs="+",
        choices=sorted(offered([])),
        help="what firms may call themselves there (all)",
    )
    say(
        "--training",
        action="store_true",
        default=None,
        help="where everybody may practise",
    )
    say("--administrator", metavar="E-MAIL", help="who sets up the rest; gets a link for one use")
    return parser


def set_up(asked: argparse.Namespace) -> list[str]:
    """Apply the arguments in one transaction and return the lines to print. Raises CannotSetUp."""
    if not CODE.fullmatch(asked.utility):
        raise CannotSetUp("--utility is 2 to 30 letters and digits, a-z first.")
    with begin(Actor.system("Entreprenørportalen", asked.utility)) as work:
        view = _wanted(work, asked)
        if view.training and asked.administrator:
            raise CannotSetUp("Nobody works at a utility for training: leave --administrator out.")
        configure_utility(ConfigureUtility(view=view), work)
        told = [f"{view.name} is set up: {view.contractor_url}, {view.operator_url}"]
        if asked.administrator:
            told += _invite_administrator(work, asked.administrator, view)
    return told


def _wanted(work: Work, asked: argparse.Namespace) -> UtilityView:
    """Merge the arguments into the utility's current configuration and validate the result."""
    found = utilities.find(work.session, asked.utility, lock=True)
    known = configured_view(found).model_dump() if found else _new(asked.utility)
    said = {name: value for name, value in vars(asked).items() if value is not None}
    said.pop("administrator", None)
    if language := said.pop("language", None):
        said["languages"] = [language, *(other for other in LANGUAGES if other != language)]
    values = {**known, **said}
    missing = [name for name in ("name", "duty_phone", *ADDRESSES) if not values.get(name)]
    if missing:
        raise CannotSetUp(f"A new utility needs {' and '.join(map(_option, missing))}.")
    values.setdefault("short_name", values["name"])
    try:
        view = UtilityView.model_validate(values)
    except ValidationError as wrong:
        options = sorted({_option(str(error["loc"][0])) for error in wrong.errors()})
        raise CannotSetUp(f"Not understood: {', '.join(options)}.") from None
    _ensure_own_addresses(work, view)
    return view


def _new(utility: str) -> dict[str, Any]:
    """Return the defaults for a new utility.

    Only the primary one gets the installation's portal URLs.
    """
    own = identity_settings()
    if utility != own.utility:
        return {}
    return {"contractor_url": own.url_of("contractor"), "operator_url": own.url_of("operator")}


def _ensure_own_addresses(work: Work, view: UtilityView) -> None:
    """Raise CannotSetUp unless each host name belongs to exactly one portal of one utility."""
    own = [urlsplit(getattr(view, name)).netloc.lower() for name in ADDRESSES]
    others = {
        urlsplit(getattr(each, name)).netloc.lower(): each.name
        for each in utilities.list_all(work.session)
        for name in ADDRESSES
        if each.utility != view.utility
    }
    taken = [host for host in own if host in others]
    if taken:
        raise CannotSetUp(f"{taken[0]} is an address of {others[taken[0]]}.")
    if own[0] == own[1]:
        raise CannotSetUp("Firms and the utility's people log in at different addresses.")


def _invite_administrator(work: Work, email: str, view: UtilityView) -> list[str]:
    """Invite the administrator and return the link to print, since email may not work yet."""
    if staff.is_staff(work.session, email, view.utility):
        return [f"{email} works there already: no link was made."]
    try:
        invitation, token = offer_place(work, email, ["administrator"], view.languages[0], None)
    except Refusal as refusal:
        raise CannotSetUp(f"No link can be made now: {refusal.code}, {refusal.facts}.") from None
    return [
        f"{email} opens this link before {invitation.expires_at:%Y-%m-%d %H:%M} UTC, once:",
        f"{view.operator_url.rstrip('/')}/invitasjon/{token}",
    ]


def _option(name: str) -> str:
    return f"--{name.replace('_', '-')}"


def main(typed: Sequence[str] | None = None) -> int:
    """Run the command, printing any error as one sentence; return the exit status."""
    try:
        told = set_up(arguments().parse_args(typed))
    except CannotSetUp as obstacle:
        sys.stderr.write(f"{obstacle}\n")
        return 1
    sys.stdout.write("\n".join(told) + "\n")
    return 0


if __name__ == "__main__":
    sys.exit(main())
