"""A received case at a utility with a name."""

from __future__ import annotations

import pytest

from services.chassis.objects import ObjectStore
from tests.storage.documents.letters.test_letters import utility
from tests.storage.documents.stories import consume, created, received


@pytest.fixture
def store(store: ObjectStore) -> ObjectStore:
    consume(utility(), created(), received())
    return store
