#!/usr/bin/env bash
# Prints the path of the oldest Node.js that package.json promises, and downloads it if it is missing.
set -euo pipefail
cd "$(dirname "$0")/../.."

version=$(node --print 'require("./package.json").engines.node.replace(">=", "")').0
package=node-linux-$(node --print process.arch)
prefix=${KPLAY_CACHE:-/var/cache/kplay}/node-$version
if [ ! -e "$prefix/complete" ]; then
  npm install --prefix "$prefix" --no-audit --no-fund --ignore-scripts --loglevel=error "$package@$version" >&2
  touch "$prefix/complete"
fi
echo "$prefix/node_modules/$package/bin/node"
