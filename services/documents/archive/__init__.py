"""Hand-over of journal entries to the utility's archive as Fiks Arkiv messages."""
