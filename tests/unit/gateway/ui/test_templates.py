"""Every template compiles, including those that no other test renders."""

from __future__ import annotations

import pytest

from gateway.ui.rendering import environment


@pytest.mark.parametrize(
    "name", environment("nb", has_sms=True).list_templates(extensions=["html"])
)
def test_template_compiles(name: str) -> None:
    environment("nb", has_sms=True).get_template(name)
