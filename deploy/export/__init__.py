"""The export of a utility's data in open formats; see docs/leaving.md."""
