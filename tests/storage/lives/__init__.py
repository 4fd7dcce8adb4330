"""Model-based tests of whole case lives, across the gateway and all four services."""

import pytest

pytest.register_assert_rewrite("tests.storage.lives.promises")
