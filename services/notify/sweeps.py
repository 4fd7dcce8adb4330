"""What time does: incidents nobody took are told on, the lifeline hears of coming shifts, firms are
reminded of seminars, and news is mailed when it is public.
"""

from __future__ import annotations

from datetime import timedelta

from services.chassis.clock import OSLO
from services.chassis.db.work import Work
from services.notify import digests, drills, duty_phones, news_mail, releases
from services.notify.contract.events.issues import IssueForgotten
from services.notify.contract.references import is_test
from services.notify.domain.public_notices import RULES
from services.notify.pager import page
from services.notify.seminar_mail import invite, tell_slot
from services.notify.settings import weekly_tests
from services.notify.store import (
    callbacks,
    incidents,
    issues,
    news,
    news_readers,
    on_call,
    preferences,
    public_notices,
    seminar_invitations,
    seminars,
)

GUESTS_KEPT = timedelta(days=90)
"""How long after a seminar the names of those who came, and what they needed, are kept."""
ISSUES_KEPT = timedelta(days=180)
"""How long after it was settled a report of the portal itself is kept, with its pictures."""
MOST_FORGOTTEN = 100
"""Issues at a time."""
CALLBACKS_KEPT = timedelta(days=1)
ANSWERS_ARE_DUE = timedelta(days=3)
"""How long before the last day to sign up for a seminar invited firms are reminded."""
TIME_TO_ANSWER = timedelta(days=4)
"""A firm that was invited later than this is left in peace."""
CONFIRMED_WITHIN = timedelta(days=7)
TEST_WAITS = timedelta(hours=1)
"""A weekly test that could not ring by then is left out."""


def escalate_incidents(work: Work) -> int:
    """Ring the next phone for what nobody took in time, and any for what waited for a call.

    One call to a phone tells of all that are due; returns how many were called about.
    """
    due = incidents.due(work.session, work.now)
    tests = [incident for incident in due if is_test(incident.reference)]
    real = [incident for incident in due if incident not in tests]
    return page(work, real) + drills.tell_leaders(work, tests)


def try_the_alarm(work: Work) -> int:
    """Ring the weekly tests that are due, and close those somebody took; returns how many."""
    due = {utility: weekly.latest(work.now) for utility, weekly in weekly_tests().items()}
    begun = sum(
        drills.begin(work, utility, at) for utility, at in due.items() if work.now - at < TEST_WAITS
    )
    return begun + (drills.close_taken(work) if due else 0)


def ring_for_notices(work: Work) -> int:
    """A boil-water notice waits for a second person: the next who may release it is rung."""
    kinds = [kind for kind, rule in RULES.items() if rule.two_persons]
    waiting = public_notices.unreleased(work.session, kinds, work.now - releases.RING_AFTER)
    return sum(releases.ring(work, draft) for draft in waiting)


def tell_coming_shifts(work: Work) -> int:
    """Before what the lifeline knows of a roster runs out; returns at how many utilities."""
    utilities = on_call.running_out(work.session, work.now + duty_phones.TOLD_AGAIN)
    for utility in utilities:
        duty_phones.tell(work, utility)
    return len(utilities)


def mail_news(work: Work) -> int:
    """Write to more of the readers of a post that is public; returns to how many."""
    post = news.lock_to_mail(work.session, work.now, work.now - news_mail.STAYS_NEW)
    if post is None:
        return 0
    if post.mailed_at is None:  # it was dated ahead
        news_mail.begin(work, post)
    return news_mail.send_some(work, post)


def send_digests(work: Work) -> int:
    """One person's gathered news of one utility, in one e-mail; returns how many it holds."""
    return digests.send(work, preferences.take_due(work.session, work.now))


def forget_unconfirmed_readers(work: Work) -> int:
    """Drop addresses that nobody has confirmed; returns how many."""
    return news_readers.forget_unconfirmed(work.session, work.now - CONFIRMED_WITHIN)


def forget_stray_callbacks(work: Work) -> int:
    """Drop callbacks that never found their message; returns how many."""
    return callbacks.delete_early(work.session, work.now - CALLBACKS_KEPT)


def remind_of_seminars(work: Work) -> int:
    """Who has seats hears of it the day before; returns of how many slots."""
    due = seminars.to_remind(work.session, work.now)
    for seminar, slot in due:
        slot.reminded_at = work.now
        every = seminars.sign_ups_of(work.session, seminar.seminar_id)
        coming = [each for each in every if each.slot == slot.number and each.seated_at]
        about = slot.starts_at.isoformat()
        tell_slot(work, "seminar_reminder", seminar, slot, coming, about=about)
    return len(due)


def remind_invited_firms(work: Work) -> int:
    """Firms that have not answered an invitation hear once more of it, while there are free seats
    and a few days left; returns how many."""
    today, told = work.now.astimezone(OSLO).date(), 0
    for seminar in seminars.list_closing(work.session, today, today + ANSWERS_ARE_DUE):
        slots = seminars.slots_of(work.session, [seminar.seminar_id])[seminar.seminar_id]
        if all(slot.taken >= slot.capacity for slot in slots):
            continue
        silent = seminar_invitations.unanswered(
            work.session,
            seminar,
            seminars.sign_ups_of(work.session, seminar.seminar_id),
            invited_before=work.now - TIME_TO_ANSWER,
        )
        key, about = "seminar_invitation_again", seminar.seminar_id
        told += invite(work, key, seminar, slots, silent, about=about)
    return told


def forget_seminar_guests(work: Work) -> int:
    """What nobody needs to know any more of who came; returns of how many firms."""
    return seminars.forget_guests(work.session, (work.now - GUESTS_KEPT).date())


def forget_issues(work: Work) -> int:
    """Delete reports of the portal that were settled long ago; returns how many."""
    gone = issues.forget_settled(work.session, work.now - ISSUES_KEPT, MOST_FORGOTTEN)
    for reference, utility in gone:
        work.emit(IssueForgotten(reference=reference), utility=utility)
    return len(gone)
