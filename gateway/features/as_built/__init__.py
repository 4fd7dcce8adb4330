"""The comparison of a survey with its permit, and the export of approved as-built data."""
