"""What waits for a member of staff: their start page, and the count in the main menu."""
