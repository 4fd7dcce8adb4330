#!/bin/sh
# Usage: start.sh DATA_FOLDER COMMAND...
# Runs the command, unless a newer RabbitMQ series has written the data: RabbitMQ cannot be downgraded. Each series stores a
# feature flag with its name. The image sets RABBITMQ_VERSION.
# If RABBITMQ_MNESIA_BASE does not exist yet, it starts as a copy of DATA_FOLDER, which remains for a rollback.
set -eu
earlier=$1
data=${RABBITMQ_MNESIA_BASE:-$earlier}
shift
if [ -d "$earlier" ] && [ ! -d "$data" ]; then
  rm -rf "$data.part"
  cp -a "$earlier" "$data.part"
  mv "$data.part" "$data"
fi
series() { cut -d . -f 1,2; }
running=$(echo "${RABBITMQ_VERSION:-}" | series)
stored=$(cat "$data"/*-feature_flags 2> /dev/null | grep -o 'rabbitmq_[0-9][0-9.]*' | cut -d _ -f 2 | series)
newest=$(printf '%s\n' "$running" "$stored" | sort -V | tail -n 1)
if [ -n "$running" ] && [ "$newest" != "$running" ]; then
  echo "The volume 'messages' is from RabbitMQ $newest, which $running cannot open. Nothing was changed." >&2
  echo "Set RABBITMQ_TAG to the latest $newest release; see 'Server versions' in docs/operating.md." >&2
  exit 1
fi
exec "$@"
