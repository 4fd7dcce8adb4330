"""The inspector's worker threads."""

from __future__ import annotations

import pytest

from services.documents.inspector.loop import Loop


def test_a_worker_that_has_exited_fails_the_readiness_check():
    loop = Loop("letters", 60, lambda: 0)
    loop.start()
    try:
        loop.ensure_alive()
    finally:
        loop.stop()
        loop.join()
    with pytest.raises(RuntimeError, match="letters"):
        loop.ensure_alive()
