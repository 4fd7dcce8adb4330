"""Events about documents that the utility adds to a case."""

from __future__ import annotations

from services.cases.contract.events.case_event import CaseEvent


class DocumentPutIn(CaseEvent):
    """The utility added a document to the case's timeline; open pages refresh to show it."""

    document_id: str
