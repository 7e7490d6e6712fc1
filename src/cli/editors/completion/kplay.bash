# Completion of kplay for bash. In ~/.bashrc: eval "$(kplay completion bash)"
_kplay() {
  local line ending=
  COMPREPLY=()
  # The target of a redirection is not an argument of kplay.
  if [[ ${3-} == *[\<\>] ]]; then compopt -o default; return 0; fi
  # The first line is space or nospace; the others are completions, already quoted.
  while IFS= read -r line; do
    if [[ $ending ]]; then COMPREPLY+=("$line"); else ending=$line; fi
  done < <(command kplay __complete bash "${COMP_LINE:0:COMP_POINT}" "${COMP_LINE:COMP_POINT}" \
    "${2-${COMP_WORDS[COMP_CWORD]}}" "${COMP_TYPE-}" 2>/dev/null </dev/null)
  [[ $ending != nospace ]] || compopt -o nospace 2>/dev/null
  return 0
}
complete -F _kplay kplay
