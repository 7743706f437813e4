# shellcheck shell=sh
# Shared by bin/mallard and bin/mallard-cache, which set $home. Finds Java and the AOT caches (ADR 36).

cache=${home:?}/cache

# An archive that is unpacked over another release leaves the old jars, which Java may load instead of the new ones.
is_one_file() { [ $# -eq 1 ]; }
if ! is_one_file "$home"/lib/bridge-node-*.jar; then
  echo "mallard: $home/lib has jars of several releases: unpack the archive into an empty folder" >&2
  exit 78
fi

java=$home/runtime/bin/java
if [ ! -e "$java" ]; then
  java=${JAVA_HOME:+$JAVA_HOME/bin/}java
  # Java 25 was the first to take this option without unlocking it.
  if ! "$java" -XX:+UseCompactObjectHeaders -version >/dev/null 2>&1; then
    echo "mallard: this package needs Java 25 or newer: install it, or set JAVA_HOME (tried $java)" >&2
    exit 78
  fi
fi

# Prints the jars of lib/ as a class path; a jar of the same name in the folder $1 takes precedence.
# A cache needs a fixed order, which Java's lib/* does not give.
class_path() (
  LC_ALL=C path=
  for jar in "$home"/lib/*.jar; do
    if [ -f "$1/${jar##*/}" ]; then jar=$1/${jar##*/}; fi
    path=$path:$jar
  done
  printf '%s' "${path#:}"
)

# Prints one checksum of the contents of the JVM, the jars and the given files. The JVM itself compares
# only a jar's size and time, and a rebuilt jar has the same time.
checksum() (
  LC_ALL=C
  jvm=$(readlink -f -- "$(command -v -- "$java")")
  jvm=${jvm%/bin/java}
  sums=$(cksum -- "$jvm/release" "$jvm/lib/server/libjvm.so" "$home"/lib/*.jar "$@") || exit
  sum=$(printf '%s\n' "$sums" | cut -d ' ' -f 1,2 | cksum)
  printf '%s' "${sum%% *}"
)

# Prints the path that the file $2 must have to be the cache of kind $1. The checksum covers the cache
# too, because a corrupt one crashes the JVM.
cache_name() (
  LC_ALL=C
  sum=$(checksum "$cache"/*.jar "$2") && printf '%s' "$cache/$1-$sum.aot"
)

# Succeeds if only root and the owner of lib/ can change the given files. A symbolic link fails, as its mode is 777.
is_protected() (
  owner=$(stat -L -c %u -- "$home/lib") && files=$(stat -c %u:%A -- "$@") || exit
  for file in $files; do
    case $file in
    0:?????-??-? | "$owner":?????-??-?) ;;
    *) exit 1 ;;
    esac
  done
)

# Prints the path of the cache of kind $1 (node or command), or fails if none is safe to use.
find_cache() {
  for file in "$cache/$1"-*.aot; do
    if [ -f "$file" ] && is_protected "$cache" "$cache"/*.jar "$file" && [ "$file" = "$(cache_name "$1" "$file")" ]; then
      printf '%s' "$file"
      return 0
    fi
  done 2>/dev/null
  return 1
}
