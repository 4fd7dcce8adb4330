"""Pure rules shared by identity's features, with no I/O or framework imports."""
