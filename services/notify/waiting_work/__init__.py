"""The work that waits for staff, for their start page and menu."""
