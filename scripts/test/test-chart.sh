#!/usr/bin/env bash
# test-chart.sh FILE [ARGUMENTS OF VITEST]
# Runs tests of the chart in packed/ on the Kubernetes of TEST_KUBECONFIG, or else on a new one (test/README.md).
set -euo pipefail
cd "$(dirname "$0")/../.."
tests=(env TESTS=release node_modules/.bin/vitest run --config test/vitest.config.ts --project deploy "$@")
[ -z "${TEST_KUBECONFIG:-}" ] || exec "${tests[@]}"

directory=${XDG_CACHE_HOME:-$HOME/.cache}/holdfast/kubernetes
mkdir -p "$directory"
bash scripts/test/with-image.sh bash scripts/test/save-test-images.sh "$directory/images.tar" "$([ "$1" = chart-install ] || echo --all)"
bash scripts/test/with-kubernetes.sh "$directory" "$directory/images.tar" "${tests[@]}"
