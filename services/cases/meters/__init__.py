"""The meter register, and the export of swaps for billing."""
