"""Cases that staff start: applications that came outside the portal, and repair orders."""
