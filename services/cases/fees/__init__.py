"""The price list, the charges for cases and orders, and the invoice basis."""
