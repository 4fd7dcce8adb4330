#!/bin/sh
# Usage: start.sh COMMAND...
# Runs the command, unless that would create empty databases beside those of an earlier major version.
set -eu
earlier=$(dirname "$PGDATA")/PG_VERSION
if [ -e "$earlier" ] && [ ! -d "$PGDATA" ]; then
  echo "The volume 'databases' is from PostgreSQL $(cat "$earlier"). Nothing was changed." >&2
  echo "Move it with 'site restore'; see 'Server versions' in docs/operating.md." >&2
  exit 1
fi
exec "$@"
