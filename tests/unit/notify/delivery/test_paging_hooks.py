"""Delivery refuses to run without the hooks that escalate incidents."""

from __future__ import annotations

import pytest

from services.notify.delivery import lanes, paging


def test_a_lane_without_paging_hooks_fails_before_claiming(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(paging, "_hooks", None)
    with pytest.raises(RuntimeError, match="No paging hooks"):
        lanes.deliver_emergencies()
