"""Every message notify sends: one folder each, with its texts in three languages."""
