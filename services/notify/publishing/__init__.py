"""Publishing operations that span several features: public notices, and the files of pages.

Owns no tables. May import incidents, news, seminars, manual and every feature below them.
"""
