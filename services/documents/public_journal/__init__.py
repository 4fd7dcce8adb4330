"""The public journal: published entries, with shielded titles and names masked."""
