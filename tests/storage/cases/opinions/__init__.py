"""Storage tests of internal opinions."""
