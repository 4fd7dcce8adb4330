"""Erasing a practice tenant removes its files and letters, and no other tenant's."""

from __future__ import annotations

from services.chassis.objects import ObjectStore
from services.documents.inspector.inspect_files import inspect_next_file
from services.identity.contract.events.practice import PracticeErased
from services.identity.contract.events.utilities import UtilityConfigured
from tests.storage.documents.files.test_sent_files import erased, rows
from tests.storage.documents.stories import (
    CASE,
    KARI,
    consume,
    created,
    journal,
    received,
    uploaded,
)
from tests.support.inputs import oversized

PRACTICE = "ovingsvann-0123456789ab"
PLAYER = KARI.model_copy(update={"utility": PRACTICE})


def test_files_and_letters_are_erased_with_the_practice_tenant(store: ObjectStore) -> None:
    sender = UtilityConfigured(
        utility_id=PRACTICE,
        name="ØVELSE Øvingsvann",
        short_name="Øvingsvann",
        duty_phone="+4712345678",
        training=True,
    )
    consume(sender, created(), utility=PRACTICE)
    file = uploaded(store, oversized(2000), actor=PLAYER)
    inspect_next_file()
    consume(received(file), utility=PRACTICE)
    assert len(journal(PLAYER)) == 2, "the file, and a receipt"
    consume(PracticeErased(utility_id=PRACTICE), utility=PRACTICE)
    assert erased() == 3
    assert rows() == (0, 0)
    assert not [each for each in store.walk("") if CASE in each.key or file.document_id in each.key]
