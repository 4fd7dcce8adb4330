"""A probe service with one operation for each guarantee of the chassis."""
