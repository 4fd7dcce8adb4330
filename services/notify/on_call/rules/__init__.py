"""On call: pure rules."""
