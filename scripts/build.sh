#!/bin/sh
# Makes dist: what does the work, with all its libraries, in one file that is named for what is in it, and two small programs that load it. Run by npm,
# which knows esbuild. A dist that is there is used until the new one is whole.
set -eu
cd "$(dirname "$0")/.."
new=dist.new
rm -rf $new
trap 'rm -rf $new' EXIT

bundle() {
  esbuild "$@" --bundle --platform=node --target=node22.18 --log-level=warning
}
# ssh2 and nunjucks do without what is external: native code, which not every Node.js can load, and a watcher of files. What few runs need is loaded by
# those.
bundle src/cli/bundle.ts --outdir=$new/cli --format=cjs --entry-names='[name]-[hash]' --out-extension:.js=.cjs \
  --external:'*.node' --external:age-encryption --alias:cpu-features=./none.node --external:chokidar --alias:yaml=./node_modules/yaml/browser/index.js \
  --define:import.meta.dirname=__dirname --define:import.meta.filename=__filename --define:import.meta.url=__filename
code=$(basename $new/cli/bundle-*.cjs)
bundle src/cli/main.ts src/cli/daemon.ts --outdir=$new/cli --format=esm --splitting --external:./bundle.ts "--define:BUNDLE=\"$code\""

bundle scripts/write-help.ts scripts/write-for-editors.ts --outdir=$new/help --format=esm --splitting --packages=external
node $new/help/write-help.js $new/cli/help
node $new/help/write-for-editors.js $new
rm -r $new/help
cp src/lab/kubernetes/*.go src/ansible/python/*.py src/cli/editors/completion/kplay.* $new/cli

rm -rf dist.old
[ ! -e dist ] || mv dist dist.old
mv $new dist
rm -rf dist.old
