"""Storage tests of routing and acceptance rules."""
