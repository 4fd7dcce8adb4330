"""The comparison of a delivered survey with the case's permit."""
