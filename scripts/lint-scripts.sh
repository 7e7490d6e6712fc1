#!/usr/bin/env bash
# Runs shellcheck and ruff on all shell and Python files, except those that are older than these checks (unlinted-scripts.txt).
set -euo pipefail
cd "$(dirname "$0")/.."

ruff=${KPLAY_CACHE:-/var/cache/kplay}/oracle-$(sha256sum test/setup/linters.txt | cut -c 1-12)/bin/ruff
[ -x "$ruff" ] || ruff=ruff

shell=() python=()
while IFS= read -r file; do
  [ -f "$file" ] || continue
  shebang=''
  [[ ${file##*/} == *.* ]] || shebang=$(head -n 1 "$file" | tr -d '\0')
  if [[ $file == *.sh || $shebang =~ ^#!.*[/\ ](ba|da)?sh( |$) ]]; then shell+=("$file"); fi
  if [[ $file == *.py || $shebang =~ ^#!.*python ]]; then python+=("$file"); fi
done < <(git ls-files --cached --others --exclude-standard | grep -vxFf scripts/unlinted-scripts.txt)

((${#shell[@]} == 0)) || shellcheck "${shell[@]}"
((${#python[@]} == 0)) || "$ruff" check --quiet --no-cache "${python[@]}"
