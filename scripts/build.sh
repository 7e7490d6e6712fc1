#!/bin/sh
# Builds dist: one bundle with all libraries, named by a hash of its content, and the two small programs that load it. Run it through npm, which puts
# esbuild on the PATH. The previous dist stays in use until the new one is complete.
set -eu
cd "$(dirname "$0")/.."
new=dist.new
rm -rf $new
trap 'rm -rf $new' EXIT

bundle() {
  esbuild "$@" --bundle --platform=node --target=node22.18 --log-level=warning
}
# ssh2 and nunjucks work without their externals: native code, which not every Node.js can load, and a file watcher. age-encryption is loaded on demand.
bundle src/cli/bundle.ts --outdir=$new/cli --metafile=$new/meta.json --format=cjs --entry-names='[name]-[hash]' --out-extension:.js=.cjs \
  --external:'*.node' --external:age-encryption --alias:cpu-features=./none.node --external:chokidar --alias:yaml=./node_modules/yaml/browser/index.js \
  --define:import.meta.dirname=__dirname --define:import.meta.filename=__filename --define:import.meta.url=__filename
code=$(basename $new/cli/bundle-*.cjs)
if LC_ALL=C grep -n '[^[:print:][:cntrl:]]' "$new/cli/$code" | grep -v '^[0-9]*: *\(//\|/\*\)' >&2; then
  echo 'The bundle is loaded as ASCII. Escape these characters in the regular expressions of the source.' >&2
  exit 1
fi
bundle src/cli/main.ts src/cli/daemon.ts --outdir=$new/cli --format=esm --splitting --external:./bundle.ts "--define:BUNDLE=\"$code\""

bundle scripts/write-help.ts scripts/write-for-editors.ts scripts/write-notices.ts --outdir=$new/help --format=esm --splitting --packages=external
node $new/help/write-help.js $new/cli/help
node $new/help/write-for-editors.js $new
node $new/help/write-notices.js $new/meta.json >$new/THIRD-PARTY-NOTICES.txt
rm -r $new/help $new/meta.json
cp src/lab/kubernetes/*.go src/ansible/python/*.py src/cli/editors/completion/kplay.* $new/cli

rm -rf dist.old
[ ! -e dist ] || mv dist dist.old
mv $new dist
rm -rf dist.old
