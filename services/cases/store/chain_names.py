"""Display names and visibility for the audit log's hash chains (one chain of entries per audited
object).
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence

from sqlalchemy import ColumnElement, exists, func, or_, select
from sqlalchemy.orm import Session

from services.cases.model import Case, FreezeExemption
from services.cases.model.journal import DisposedCase
from services.chassis.db.tables import Audit
from services.chassis.db.trail import ids_of


def submitted_cases_only() -> ColumnElement[bool]:
    """Return the SQL condition that hides the audit entries of unsubmitted drafts from staff."""
    sent = exists().where(Case.id == func.substr(Audit.chain, 6), Case.submitted_at.is_not(None))
    disposed = exists().where(DisposedCase.id == func.substr(Audit.chain, 6))
    return or_(~Audit.chain.startswith("case:"), sent, disposed)


def names(session: Session, utility: str, chains: Sequence[str]) -> Mapping[str, str]:
    """Map the audit log's hash chains to display names: the number of a case, or the firm of a
    freeze exemption.
    """
    cases = ids_of(chains, "case")
    exemptions = ids_of(chains, "exemption")
    numbered = select(Case.id, Case.number).where(
        Case.id.in_(cases.values()), Case.utility == utility
    )
    disposed = select(DisposedCase.id, DisposedCase.number).where(
        DisposedCase.id.in_(cases.values()), DisposedCase.utility == utility
    )
    granted = select(FreezeExemption.id, FreezeExemption.firm_name).where(
        FreezeExemption.id.in_(exemptions.values()), FreezeExemption.utility == utility
    )
    known = {id: number or "" for id, number in session.execute(numbered.union(disposed))}
    known.update(dict(session.execute(granted).all()))
    return {chain: known[id] for chain, id in (cases | exemptions).items() if id in known}
