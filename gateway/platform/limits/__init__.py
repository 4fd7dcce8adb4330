"""How much one caller may ask for: requests a minute, and bytes of a body."""
