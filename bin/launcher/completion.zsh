#compdef ottla
# Completes Ottla's commands in zsh. Load it after compinit by: source <(ottla completion zsh)

_ottla() {
  local program=${(Q)words[1]}
  local -a names
  names=(${(f)"$("${program/#\~\//$HOME/}" __complete "${(Q)PREFIX}" "${(@Q)words[2,CURRENT-1]}" 2> /dev/null)"})
  # compadd quotes the names.
  compadd -a names || _files
}

# From a folder in $fpath, this file runs as the function itself.
if [[ $funcstack[1] == _ottla ]]; then
  _ottla "$@"
else
  compdef _ottla ottla
fi
