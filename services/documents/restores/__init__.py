"""After a restore: shieldings and disposals hold, and no journal number is issued again."""
