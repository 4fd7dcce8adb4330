"""Login: pure rules."""
