#!/usr/bin/env bash
# with-image.sh bash scripts/test/save-test-images.sh ARCHIVE [--all]
# Saves the images of the chart's tests. Without --all, only those of chart-install.release.test.ts.
set -euo pipefail
images=(holdfast:{first,second})
podman tag holdfast:latest "${images[@]}"

if [ "${2:-}" = --all ]; then
  images+=(holdfast:{broken,former} rclone:test)
  build=(podman build --quiet --format docker --network none --pull-never --layers=false)
  # Its controller works, and its nodes fail.
  context=$(mktemp -d)
  printf 'FROM holdfast:latest\nENTRYPOINT ["sh", "-c", "echo this image is broken; exit 1"]' >"$context/Containerfile"
  "${build[@]}" --tag holdfast:broken "$context"

  cp "$(command -v rclone)" "$context"
  printf 'FROM base\nCOPY rclone /' >"$context/Containerfile"
  "${build[@]}" --tag rclone:test "$context"

  former=${XDG_CACHE_HOME:-$HOME/.cache}/holdfast/holdfast-0.6.0
  [ -e "$former/packed/holdfast-chart-0.6.0.tgz" ] || node "$former/scripts/release/pack.mjs"
  "${build[@]}" --build-arg BASE=localhost/base --tag holdfast:former \
    --file "$former/cluster-configs/container/Containerfile" "$former/packed"
fi
rm -f "$1"
podman save --quiet --multi-image-archive --output "$1" "${images[@]}"
