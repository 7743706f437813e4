# shellcheck shell=bash
# Completion for the installed version of mallard. bash-completion loads this file at the first Tab.
eval "$(mallard completion)"
