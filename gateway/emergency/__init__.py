"""Emergency intake: reports are written to disk first and forwarded to notify afterwards.

Intake depends only on this process and its disk. `notify` calls the person on call as soon as it
has the report; the `lifeline` process reads the same spool and calls if notify does not.
"""
