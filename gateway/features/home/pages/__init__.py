"""Home: pages in both portals."""
