#!/usr/bin/env bash
# Usage: .mvn/build-release.sh COMMIT
# Prints the folder that holds the jars of a past release, for the upgrade tests. On first use, builds them from git history.
# The jars have no web UI. On success, the folder is the last line of the output.
set -euo pipefail

fail() {
  printf '%s\n' "$@" >&2
  exit 1
}

commit=${1-}
[[ $commit =~ ^[0-9a-f]{40}$ ]] || fail 'Usage: .mvn/build-release.sh COMMIT, with all 40 digits of the commit id.'
root=$(cd -- "$(dirname -- "$0")/.." && pwd)
cache=$(realpath -m -- "${XDG_CACHE_HOME:-$HOME/.cache}/mallard/releases")
jars=$cache/$commit

require_commit() {
  local need="The upgrade tests build a past release from commit $commit" shallow
  shallow=$(git -C "$root" rev-parse --is-shallow-repository 2>&1) ||
    fail "$need, but git cannot read the history of $root:" "$shallow" \
      "Run them in a full clone. './mvnw verify' without -Psystem needs no history."
  if git -C "$root" cat-file -e "$commit^{commit}" 2>/dev/null; then return; fi
  [ "$shallow" = false ] ||
    fail "$need, which this shallow clone lacks." "Run 'git fetch --unshallow', or give actions/checkout 'fetch-depth: 0'."
  fail "$need, which this repository lacks." "Fetch the main branch of Mallard's original repository."
}

build() {
  local work=$jars.work log=$jars.log module
  # The poms skip a step whose property says that it is done. These are the web UI and the npm packages.
  local options=(-Dquick -Dweb-npm.isDone=true -Dpage.isDone=true -Dpackage.isDone=true)
  rm -rf "$work"
  mkdir -p "$work/source" "$work/jars"
  git -C "$root" archive "$commit" | tar -xC "$work/source"
  # A release that includes its compiled contracts needs no Solidity compiler.
  [ ! -f "$work/source/contracts-abi/compiled.json.br" ] || options+=(-Dnpm.isDone=true)
  echo "Building commit $commit (log: $log)" >&2
  # The calling build's folder and arguments must not reach this one.
  (cd "$work/source" && env -u MAVEN_BASEDIR -u MAVEN_ARGS ./mvnw "${options[@]}" -pl testnet -am package) </dev/null >"$log" 2>&1 ||
    fail "Commit $commit could not be built. $log ends with:" "$(tail -n 25 "$log")"
  for module in contracts-abi stake-registry chain-connectors bridge-node bridge-node/picsou testnet; do
    cp "$work/source/$module/target/${module##*/}"-*.jar "$work/jars"
  done
  # The rename is atomic, so an interrupted build never looks complete.
  sync "$work"/jars/*
  mv "$work/jars" "$jars"
  rm -rf "$work"
}

if [ ! -d "$jars" ]; then
  require_commit
  mkdir -p "$cache"
  # Maven inherits the lock. If only this script is killed, the next build waits until that Maven has ended.
  exec 9>"$jars.lock"
  flock 9
  [ -d "$jars" ] || build
fi
echo "$jars"
