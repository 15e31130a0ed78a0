# shellcheck shell=bash
# Completes Ottla's commands in bash. Load it by: eval "$(ottla completion bash)"

# Splits a line into "words", without quotes, and sets "quote" to the one that is still open. Expands nothing.
# COMP_WORDS will not do, since bash also splits it at each colon.
_ottla_split() {
  local i character word='' is_word=''
  words=() quote=''
  for ((i = 0; i < ${#1}; i++)); do
    character=${1:i:1}
    case $quote$character in
      [[:space:]])
        [ -z "$is_word" ] || words+=("$word")
        word='' is_word=''
        continue
        ;;
      \' | \") quote=$character ;;
      \'\' | \"\") quote='' ;;
      \\ | \"\\) i=$((i + 1)) && word+=${1:i:1} ;;
      *) word+=$character ;;
    esac
    is_word=yes
  done
  words+=("$word")
}

_ottla() {
  local line=${COMP_LINE:0:COMP_POINT} words quote kept current name
  # bash replaces only the end of the word, which it gives in $2.
  _ottla_split "${line%"$2"}"
  kept=${words[${#words[@]} - 1]}
  _ottla_split "$line"
  current=${words[${#words[@]} - 1]}
  COMPREPLY=()
  while IFS= read -r name; do
    [[ -n $name && $name == "$current"* ]] || continue
    name=${name:${#kept}}
    # bash inserts a name as it is. Within quotes, a name that could end them or be expanded is left out.
    case $quote:$name in
      \':*\'* | \":*[\"\$\`\\!]*) continue ;;
      :?*) printf -v name %q "$name" ;;
    esac
    COMPREPLY+=("$name")
  done < <("${words[0]/#\~\//$HOME/}" __complete "$current" "${words[@]:1:${#words[@]}-2}" 2> /dev/null)
}

complete -o default -F _ottla ottla
