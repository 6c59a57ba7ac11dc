# Sourced by each script in this folder. Changes to a temporary directory that is removed on exit.
set -euo pipefail
lockfile=$(realpath "$(dirname "${BASH_SOURCE[0]}")/../../pnpm-lock.yaml")
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
cd "$folder"

# Installs each NAME@VERSION, and each NAME at the newest version in Holdfast's lockfile.
install_packages() {
  local package version packages=()
  for package; do
    if [[ $package != ?*@* ]]; then
      version=$(sed -nE "s|^  '?$package@([0-9.]+)'?:\$|\1|p" "$lockfile" | sort -V | tail -n 1)
      [[ -n $version ]] || { echo "$package is no longer a dependency" >&2; exit 2; }
      package+=@$version
    fi
    packages+=("$package")
  done
  echo "installing ${packages[*]}"
  npm install --loglevel error --no-audit --no-fund --prefix . "${packages[@]}" >/dev/null || exit 2
}
