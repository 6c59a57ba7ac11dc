#!/usr/bin/env bash
# rclone 1.73.3 (conda-forge): `rclone serve s3` lists objects by modification time, not by key, and `start-after` is a
# position in that order.
#
# S3 lists the keys that sort after `start-after`. This server omits those that are older than the named object. If no
# object has that name, it ignores the parameter, so a client that skips ahead receives the first page again.
#
# Seen with the objects c, a, d, b and e, written in this order:
#   no start-after: c a d b e
#   start-after=b: e
#   start-after=bb: c a d b e
#
# Needs micromamba, curl and Python. Exit status 0: the behaviour is as described; 1: it has changed; 2: the
# installation failed.
set -euo pipefail
folder=$(mktemp -d)
server=
trap '[ -z "$server" ] || kill "$server"; rm -rf "$folder"' EXIT
cd "$folder"
micromamba create --yes --quiet --prefix "$folder/env" --override-channels --channel conda-forge rclone=1.73.3 \
  >/dev/null || exit 2

mkdir -p data/bucket
minute=10
for key in c a d b e; do
  echo "$key" >"data/bucket/$key"
  touch -t "2026010112$((minute++))" "data/bucket/$key"
done
port=$(python3 -c 'import socket; s = socket.socket(); s.bind(("127.0.0.1", 0)); print(s.getsockname()[1])')
env/bin/rclone serve s3 data --addr "127.0.0.1:$port" 2>server.log &
server=$!

list() {
  curl --silent --fail --retry 10 --retry-all-errors --retry-delay 1 "http://127.0.0.1:$port/bucket?list-type=2$1" |
    grep -o '<Key>[^<]*' | cut -c6- | xargs
}
seen="no start-after: $(list "")
start-after=b: $(list "&start-after=b")
start-after=bb: $(list "&start-after=bb")"
echo "$seen"
[ "$seen" = "no start-after: c a d b e
start-after=b: e
start-after=bb: c a d b e" ]
