"""Login: pages in both portals."""
