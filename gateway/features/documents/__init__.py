"""Uploading, downloading and viewing case documents, and the document journal.

Also covers shielding, which withholds a document from firms. Imports the `cases` feature.
"""
