"""Container images, and the generator of a site's container settings."""
