"""Replication of the spool between gateways over HTTP, without the broker or a database.

Spool files are immutable and only added until they expire, so two spools merge by set union. There
is no leader, log or quorum, and any gateway accepts a report alone (decision record 0051).
"""
