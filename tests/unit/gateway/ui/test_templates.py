"""Every template can be read, also those of pages that no other test opens."""

from __future__ import annotations

import pytest

from gateway.ui.rendering import environment


@pytest.mark.parametrize("name", environment().list_templates(extensions=["html"]))
def test_a_template_can_be_read(name: str) -> None:
    environment().get_template(name)
