"""The pictures and attachments of news articles, seminars and manual chapters.

May import directory and the features below it. Its operations are in publishing.
"""
