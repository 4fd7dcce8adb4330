"""Storage tests of standard texts and review checklists."""
