"""Pages of the `accounts` feature that both portals share."""
