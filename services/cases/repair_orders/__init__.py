"""Repair orders (pålegg), and the plumbers' notices that fulfil them."""
