"""Selects the rows of each kind of work. Every list's page has the same condition."""

from __future__ import annotations

from sqlalchemy import CompoundSelect, Select, exists, select, union_all
from sqlalchemy.dialects.postgresql import array

from services.chassis.db import waiting_work
from services.chassis.db.work import Work
from services.notify.contract.roles import NOTICE_AUTHORS
from services.notify.delivery.model.deliveries import Delivery
from services.notify.delivery.store.deliveries import HAS_FAILED
from services.notify.incidents.model.incidents import Incident
from services.notify.manual.model import ManualQuestion
from services.notify.news.model import News
from services.notify.news.store.articles import is_public
from services.notify.outages.model import Outage
from services.notify.problem_reports.model import Issue
from services.notify.public_notices.model import PublicNotice
from services.notify.seminars.model import Seminar, SeminarRemark, SeminarSignUp

ON_DUTY = ("duty_officer", "administrator")
_EDITOR, _ADMINISTRATOR = ["editor"], ["administrator"]


def _incidents(work: Work) -> Select[str]:
    own = select(Incident.reference).filter_by(utility=work.actor.utility, part_of=None)
    return own.where(Incident.state != "resolved")


def _left_off(work: Work) -> Select[str]:
    """Select the outages that are still off after their incident was closed."""
    is_closed = exists().where(
        Incident.outage_ids.contains(array([Outage.id])),
        Incident.state == "resolved",
    )
    off = select(Outage.id).filter_by(utility=work.actor.utility, phase="off")
    return off.where(Outage.is_tracked, is_closed)


def _notices(work: Work) -> Select[str]:
    return select(PublicNotice.notice_id).filter_by(utility=work.actor.utility, published_at=None)


def _remarks(work: Work) -> CompoundSelect[str]:
    """Select the open feedback, and the questions in sign-ups that have no remark yet."""
    own = select(Seminar.seminar_id).filter_by(utility=work.actor.utility)
    feedback = select(SeminarRemark.remark_id).where(
        SeminarRemark.seminar_id.in_(own), SeminarRemark.text != "", SeminarRemark.settled_by == ""
    )
    questions = select(SeminarSignUp.sign_up_id).where(
        SeminarSignUp.seminar_id.in_(own),
        SeminarSignUp.questions != "",
        ~exists().where(SeminarRemark.remark_id == SeminarSignUp.sign_up_id),
    )
    return union_all(feedback, questions)


def _news(work: Work) -> Select[str]:
    return select(News.slug).filter_by(utility=work.actor.utility).where(~is_public(work.now))


def _seminars(work: Work) -> Select[str]:
    return select(Seminar.slug).filter_by(utility=work.actor.utility, published_at=None)


def _searches(work: Work) -> Select[str]:
    return select(ManualQuestion.words).filter_by(utility=work.actor.utility)


def _problem_reports(work: Work) -> Select[str]:
    return select(Issue.reference).filter_by(utility=work.actor.utility, part_of=None, state="new")


def _deliveries(work: Work) -> Select[str]:
    return select(Delivery.id).filter_by(utility=work.actor.utility).where(HAS_FAILED)


KINDS: waiting_work.Kinds = {
    "incidents": (ON_DUTY, _incidents),
    "left_off": (NOTICE_AUTHORS, _left_off),
    "notices": (NOTICE_AUTHORS, _notices),
    "remarks": (_EDITOR, _remarks),
    "news": (_EDITOR, _news),
    "seminars": (_EDITOR, _seminars),
    "searches": (_EDITOR, _searches),
    "problem_reports": (_ADMINISTRATOR, _problem_reports),
    "deliveries": (_ADMINISTRATOR, _deliveries),
}
