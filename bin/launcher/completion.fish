# Completes Ottla's commands in fish. Load it by: ottla completion fish | source

function __ottla_complete
    set -l words (commandline -opc)
    set -l current (commandline -ct)
    set -l program (string replace -r '^~/' $HOME/ -- $words[1])
    set -e words[1]
    # fish quotes the names. Without any, it offers files, as for a command that it does not know.
    $program __complete "$current" $words 2>/dev/null | string match -rv '^$'
    or complete -C "__ottla_no_command $current"
end

complete -c ottla -f -a '(__ottla_complete)'
