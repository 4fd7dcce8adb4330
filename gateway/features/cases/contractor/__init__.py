"""Cases: contractor portal pages."""
