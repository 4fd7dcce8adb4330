"""Storage tests of prices and the invoice basis."""
