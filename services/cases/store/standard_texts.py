"""A utility's standard texts: the shipped set, overlaid with the utility's own rows."""

from __future__ import annotations

from sqlalchemy import func, select
from sqlalchemy.orm import Session

from services.cases.catalogue.standard_texts import shipped_texts
from services.cases.contract.text_errors import StandardTextNotFound
from services.cases.contract.types.standard_texts import StandardText, StandardTextView
from services.cases.model import UtilityText


def list_all(session: Session, utility: str) -> list[StandardText]:
    """Return the utility's texts by position, including retired ones."""
    rows = session.scalars(
        select(UtilityText.content).filter_by(utility=utility).order_by(UtilityText.text_id)
    )
    texts = shipped_texts() | {text.text_id: text for text in rows}
    return sorted(texts.values(), key=lambda text: text.position)


def get(session: Session, utility: str, text_id: str) -> StandardText:
    """Return one of the utility's texts. Raises StandardTextNotFound."""
    row = session.get(UtilityText, (utility, text_id))
    text = row.content if row else shipped_texts().get(text_id)
    if text is None:
        raise StandardTextNotFound
    return text


def lock(session: Session, utility: str) -> None:
    """Serialise changes to the utility's texts. A shipped text has no row that could be locked."""
    key = func.hashtextextended(f"standard_texts:{utility}", 0)
    session.execute(select(func.pg_advisory_xact_lock(key)))


def save(session: Session, utility: str, text: StandardText) -> None:
    """Store a text, replacing the one with the same id."""
    session.merge(UtilityText(utility=utility, text_id=text.text_id, content=text))
    session.flush()


def view(text: StandardText) -> StandardTextView:
    """Add a text's origin and version."""
    shipped = shipped_texts().get(text.text_id)
    unchanged = shipped == text.model_copy(update={"retired": False})
    origin = "own" if shipped is None else "shipped" if unchanged else "edited"
    return StandardTextView.model_validate({**text.model_dump(), "origin": origin})
