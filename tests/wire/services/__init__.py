"""Services used only by the wire tests."""
