"""A case's effect on the case that it names. See docs/related-cases.md."""
