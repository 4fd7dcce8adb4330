"""Request handlers for public notices and for the files of published pages."""
