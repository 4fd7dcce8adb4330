"""Uploading, downloading and viewing case documents, and the document journal.

Also covers shielding, which withholds a document from firms or the public.
Imports the `cases` feature.
"""
