# shellcheck shell=bash
# Functions shared by the scripts in this folder, which run from the repository root.

install_npm_tools() {
  [ config/node_modules/.package-lock.json -nt config/package-lock.json ] || (cd config && npm ci)
}

# Sets JAVA_HOME as ./mvnw does.
require_jdk() {
  # shellcheck source=/dev/null
  . .mvn/find-jdk.sh || { echo 'No JDK 25 found: set JAVA_HOME.' >&2; return 1; }
}

# Prints the runtime class path of the built checkout $1.
class_path_of() {
  local libraries=$1/testnet/target/mallard.classpath
  [ -f "$libraries" ] || { echo "$1 is not built: run ./mallard --version there." >&2; return 1; }
  printf '%s:' "$1"/{contracts-abi,stake-registry,chain-connectors,bridge-node,testnet}/target/classes
  cat "$libraries"
}
