"""Pages of the `home` feature that both portals share."""
