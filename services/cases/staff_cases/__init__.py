"""Applications that came outside the portal, which staff register."""
