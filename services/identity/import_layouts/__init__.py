"""The columns that a utility has chosen for each layout of an import file."""
