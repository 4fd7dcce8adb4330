"""The user manual's built-in chapters and their Markdown parser."""
