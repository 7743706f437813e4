# shellcheck shell=bash
# Functions shared by the scripts in this folder, which run from the repository root.

# Ends the script with a message about its use.
fail() { echo ".ci/${0##*/}: $1" >&2 && exit 2; }

# Reads a script's arguments. It sets "all" and "seed", collects the rest in "arguments", and answers --help with the
# script's opening comment.
# shellcheck disable=SC2034
read_arguments() {
  all='' seed='' arguments=()
  while [ $# -gt 0 ]; do
    case $1 in
      -h | --help) sed -n '2,/^[^#]/s/^# //p' ".ci/${0##*/}" && exit 0 ;;
      --all) all=--all ;;
      --seed) read_seed "${2-}" && shift ;;
      --seed=* | -Dmallard.seed=*) read_seed "${1#*=}" ;;
      *) arguments+=("$1") ;;
    esac
    shift
  done
}

# shellcheck disable=SC2034
read_seed() {
  [[ $1 =~ ^[0-9]{1,9}$ ]] || fail 'the seed must be a number of at most 9 digits'
  seed=$((10#$1))
}

# Prints the version in pom.xml.
project_version() { sed -n '/<version>/{s|.*<version>\(.*\)</version>.*|\1|p;q}' pom.xml; }

# Prints the time that the files in jars and archives get, so that builds are reproducible.
output_timestamp() { sed -n 's|.*<project.build.outputTimestamp>\(.*\)</.*|\1|p' pom.xml; }

# Installs the npm packages that the folder $1 pins, unless it has them.
install_npm_packages() {
  local script=$PWD/.mvn/npm-ci.mjs
  [ "$1/node_modules/.package-lock.json" -nt "$1/package-lock.json" ] || (cd "$1" && node "$script")
}

# Sets JAVA_HOME as ./mvnw does.
require_jdk() {
  # shellcheck source=/dev/null
  . .mvn/find-jdk.sh || { echo 'No JDK 25 or newer is in JAVA_HOME or first on the PATH.' >&2; return 1; }
}

# Prints the runtime class path of the built checkout $1.
class_path_of() {
  local libraries=$1/testnet/target/mallard.classpath
  [ -f "$libraries" ] || { echo "$1 is not built: run ./mallard --version there." >&2; return 1; }
  printf '%s:' "$1"/{contracts-abi,stake-registry,chain-connectors,bridge-node/picsou,bridge-node,testnet}/target/classes
  cat "$libraries"
}

# Prints the class path of the dependencies of $1/pom.xml, and keeps it in the file $2.
tool_class_path() {
  ./mvnw -q -f "$1/pom.xml" org.apache.maven.plugins:maven-dependency-plugin:3.11.0:build-classpath \
    "-Dmdep.outputFile=$PWD/$2" >&2 && cat "$2"
}

install_package() {
  if [ "$EUID" -ne 0 ] || ! command -v apt-get >/dev/null; then
    echo "Install Debian's package $1, or its equivalent." >&2
    return 1
  fi
  apt-get update -qq && DEBIAN_FRONTEND=noninteractive apt-get install -qq --no-install-recommends "$1" >/dev/null
}

# Prints a command that runs Python $1 and can make virtual environments.
# A shim of pyenv runs only the selected versions, so this also looks among those that pyenv has installed.
find_python() {
  local candidate pyenv=${PYENV_ROOT:-${HOME:-}/.pyenv}/versions
  for candidate in "python$1" python3 "$pyenv/$1"*/bin/python3; do
    if [[ $("$candidate" -c 'import ensurepip, sys; print(sys.version)' 2>/dev/null) == "$1".* ]]; then
      echo "$candidate"
      return
    fi
  done
  echo "No Python $1 with venv found: put python$1 on the PATH, or run 'pyenv install $1'." >&2
  return 1
}

# Installs the Python packages that the file $1 pins into the virtual environment $2, unless it has them.
install_python_tools() {
  local version=3.15 python
  if [ -x "$2/bin/python$version" ] && cmp -s "$1" "$2/requirements.txt"; then return 0; fi
  python=$(find_python "$version") || return
  "$python" -m venv --clear "$2"
  "$2/bin/pip" install --quiet --disable-pip-version-check --no-compile --requirement "$1"
  cp "$1" "$2/requirements.txt"
}

# Installs Debian's package $2 unless the command $1 exists.
require_command() { command -v "$1" >/dev/null || install_package "$2"; }

# Installs Autotools, with which pip builds coincurve for the Algorand emulator.
require_autotools() {
  require_command autoreconf autoconf
  require_command automake automake
  require_command libtoolize libtool
}

# Unpacks Debian's package $1 into target/tools/$2, unless that has the program $3. Installing it would start a server.
unpack_package() {
  if [ -x "target/tools/$2/usr/bin/$3" ] || [ -x "target/tools/$2/usr/sbin/$3" ]; then return 0; fi
  mkdir -p target/tools
  [ "$EUID" -ne 0 ] || apt-get update -qq
  (cd target/tools && apt-get download -qq "$1" && dpkg-deb -x "$1"_*.deb "$2" && rm "$1"_*.deb)
}

# Installs version $2 of conda-forge's package $1 into target/tools/$1-$2, unless it has the program $3.
install_conda_package() {
  local prefix=$PWD/target/tools/$1-$2
  [ ! -x "$prefix/bin/$3" ] || return 0
  if ! command -v micromamba >/dev/null; then
    echo "The system tests need conda-forge's $1 $2: put micromamba on the PATH, which installs it." >&2
    return 1
  fi
  rm -rf "$prefix"
  micromamba create -y -q -p "$prefix" --override-channels -c conda-forge "$1=$2"
}

# Puts the version of Helm that tests and packages the chart on the PATH.
install_helm() {
  local version=4.2.0
  install_conda_package kubernetes-helm "$version" helm
  PATH=$PWD/target/tools/kubernetes-helm-$version/bin:$PATH
}
