"""The price list and the invoice basis."""
