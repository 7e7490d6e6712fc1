#!/usr/bin/env bash
# Builds and checks a release of the current commit, in a fresh clone so that no untracked file gets in. Leaves the package and its checksum in release/.
# Publishes nothing. Needs root, as .ci/run does.
set -euo pipefail
cd "$(dirname "$0")/.."
output=$PWD/release

fail() {
  echo "release: $1" >&2
  exit 1
}
step() { printf '\n== %s\n' "$1"; }

version=$(node --print 'require("./package.json").version')
[ -z "$(git status --porcelain --untracked-files=no)" ] || fail 'there are uncommitted changes. Commit them first.'
grep -qxF "## $version" CHANGELOG.md || fail "CHANGELOG.md has no section '## $version'. Write it first."
if tagged=$(git rev-parse --quiet --verify "v$version^{commit}") && [ "$tagged" != "$(git rev-parse HEAD)" ]; then
  fail "v$version is already the tag of another commit. Raise the version in package.json."
fi

clone=$(mktemp -d)
trap 'rm -rf "$clone"' EXIT
chmod 755 "$clone"
git clone --quiet . "$clone"
cd "$clone"
export PATH=$clone/node_modules/.bin:$PATH

step 'Build'
bash test/setup/prepare.sh

step 'Check the sources and the generated pages'
for check in lint lint:scripts types format:check docs; do npm run --silent "$check"; done
git diff --exit-code --stat || fail "generated files are out of date. Run 'npm run docs' and commit them."

step 'Test the package, and the command line on the oldest supported Node.js'
KPLAY_NODE=$(bash test/setup/oldest-node.sh) KPLAY_TIER=ci vitest run --project unit --project programs test/cli test/docs test/scripts

step 'Pack'
mkdir -p "$output"
npm pack --ignore-scripts --loglevel=error --pack-destination "$output"
cd "$output"
sha256sum "kplay-$version.tgz" | tee "kplay-$version.tgz.sha256"
