#!/bin/sh
# Builds kplay when npm packs it or installs it from git.
set -eu
cd "$(dirname "$0")/.."

# For `npm install --global git+…` npm clones kplay to a temporary folder, and has a second npm install there what the build needs. But that one inherits
# --global: it installs nothing there, and replaces the folder where the first one is about to install kplay by a link to the clone. The folder is put back.
if [ -n "${_PACOTE_NO_PREPARE_:-}" ] && [ "${npm_config_global:-}" = true ]; then
  installed=$(npm root --global)/kplay
  [ ! -L "$installed" ] || { rm "$installed" && mkdir "$installed"; }
fi
command -v esbuild >/dev/null || npm install --no-global --no-save --workspaces=false --ignore-scripts --no-audit --no-fund --loglevel=error

# The build runs parts of kplay, which need the same Node.js as kplay itself.
sh bin/postinstall.sh
PATH=$PWD/own-node:$PATH sh scripts/build.sh
