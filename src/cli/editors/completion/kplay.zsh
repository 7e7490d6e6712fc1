#compdef kplay
# Completion of kplay for zsh. In ~/.zshrc, after compinit: eval "$(kplay completion zsh)"
_kplay() {
  local -a lines whole unfinished
  local result=1
  lines=("${(@f)$(command kplay __complete zsh "${words[1,CURRENT-1]} $QIPREFIX$PREFIX" " ${words[CURRENT+1,-1]}" 2>/dev/null </dev/null)}")
  # The first two lines are a count n and a character: the word is kept up to the nth occurrence of that character.
  [[ -z $lines[2] ]] || compset -P $lines[1] "*${(b)lines[2]}"
  whole=(${${(M)lines[3,-1]:#=*}#?})
  unfinished=(${${(M)lines[3,-1]:#+*}#?})
  _describe -t values kplay whole && result=0
  _describe -t values kplay unfinished -S '' && result=0
  return result
}
if [[ $funcstack[1] == _kplay ]]; then _kplay "$@"; else compdef _kplay kplay; fi
