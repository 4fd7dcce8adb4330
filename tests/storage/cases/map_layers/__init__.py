"""Storage tests of map layers."""
