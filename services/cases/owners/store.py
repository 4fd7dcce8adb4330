"""Queries for the owner's answers and links."""

from __future__ import annotations

from collections.abc import Sequence

from sqlalchemy import Row, func, select
from sqlalchemy.orm import Session

from services.cases.case.plugins import PluginData
from services.cases.model import CaseDocument
from services.cases.owners.model import OwnerAnswer, OwnerLink
from services.cases.owners.rules import Owner

OWNER = PluginData("owner", Owner)


def list_answers(session: Session, case_id: str) -> Sequence[Row[OwnerAnswer, str, str]]:
    """Return a case's answers, oldest first, each with the kind and state of its file."""
    return session.execute(
        select(OwnerAnswer, CaseDocument.kind, CaseDocument.state)
        .outerjoin(CaseDocument, CaseDocument.document_id == OwnerAnswer.document_id)
        .where(OwnerAnswer.case_id == case_id)
        .order_by(OwnerAnswer.position)
    ).all()


def count_links(session: Session, case_id: str, firm_id: str) -> int:
    """Count the links that a firm has asked for on a case."""
    own = OwnerLink.case_id == case_id, OwnerLink.firm_id == firm_id
    return session.scalar(select(func.count()).where(*own)) or 0
