"""Checks as pure functions over sources, tested on the repository and on planted violations."""
