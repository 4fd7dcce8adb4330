"""Rules for which firm or utility a session acts for."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from dataclasses import dataclass


@dataclass(frozen=True)
class Acting:
    """The utility and firm that a session acts for.

    `firm_id` is empty for staff, or until one is chosen.
    """

    utility: str
    firm_id: str = ""


def initial_firm(firms: Sequence[Acting], utility: str, firm_id: str = "") -> Acting:
    """Choose the firm for a new session, preferring the user's valid selection at login.

    Otherwise use the user's only firm at this utility or, if they have none here, their only firm
    anywhere. Failing that, leave the firm for the user to choose.
    """
    if firm_id and (wanted := Acting(utility, firm_id)) in firms:
        return wanted
    here = [firm for firm in firms if firm.utility == utility]
    for choice in (here, firms if not here else []):
        if len(choice) == 1:
            return choice[0]
    return Acting(utility)


def may_act_as_staff(utility: str, *, vouched_by: str, given_by_login: Collection[str]) -> bool:
    """Return whether a session may act as staff of the utility.

    `vouched_by` is the utility whose SSO provider opened the session, or empty for a password
    login. An SSO session is valid only at that utility. `given_by_login` lists the utilities where
    SSO granted the staff position; a password session is not valid there.
    """
    return utility == vouched_by if vouched_by else utility not in given_by_login


def initial_utility(utilities: Sequence[str], utility: str) -> Acting:
    """Choose a staff session's utility: the one logged in to if the user works there, else their
    first.

    A user who is invited but has no staff position yet gets the utility that they logged in to.
    """
    return Acting(utility if utility in utilities or not utilities else utilities[0])
