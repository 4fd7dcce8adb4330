"""Message templates: one folder each, with texts in three languages."""
