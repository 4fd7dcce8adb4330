"""Pages of the `login` feature that both portals share."""
