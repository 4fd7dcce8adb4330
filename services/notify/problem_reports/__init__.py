"""Problem reports."""
