"""Each way in which the town's fitter and approver can lose their rights at the first utility."""

from __future__ import annotations

from datetime import timedelta

from services.chassis import clock
from services.identity.contract.operations import staff, users
from services.identity.contract.operations.privacy import EraseMe

THERE = "vestvik"


def removed(town, worker, clerk):
    town.call("a", users.RemoveUser(person_id=worker))
    town.call("staff", staff.RemoveStaff(person_id=clerk))


def left(town, _worker, clerk):
    town.call("fitter", users.LeaveFirm())
    town.call("staff", staff.RemoveStaff(person_id=clerk))  # staff cannot leave by themselves


def locked(town, worker, clerk):
    town.call("a", users.LockUser(person_id=worker))
    town.call("staff", staff.LockStaff(person_id=clerk))


def roles(town, worker, clerk):
    town.call("a", users.ChangeUserRoles(person_id=worker, roles=["reader"]))
    town.call("staff", staff.ChangeStaffRoles(person_id=clerk, roles=["editor"]))


def deactivated(town, worker, clerk):
    long_ago = (clock.now() - timedelta(days=400)).isoformat()
    warned = "UPDATE person SET warned_at = '{}' WHERE person_id IN ('{}', '{}')"
    town.portal.sql("identity", warned.format(long_ago, worker, clerk))
    town.portal.sql("identity", "UPDATE utility SET on_call = '[]'")  # or the clerk would be exempt
    assert town.portal.sweep("deactivate_inactive") == 2


def erased(town, _worker, _clerk):
    town.call("fitter", EraseMe())
    town.call("approver", EraseMe())


LOSSES = (removed, left, locked, roles, deactivated, erased)
EVERYWHERE = (deactivated, erased)
