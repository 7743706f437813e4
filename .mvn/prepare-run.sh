#!/usr/bin/env bash
# Usage: .mvn/prepare-run.sh FOLDER [NATIVE]
# Copies the modules' jars into FOLDER, builds an AOT cache for them (ADR 36), and writes FOLDER/mallard.args, an
# argument file for java. ./mallard and the system tests start nodes with it. Needs JAVA_HOME.
# NATIVE is a folder with the unpacked linux-x64 libraries, which no node then has to unpack.
set -eu

root=$(cd -- "$(dirname -- "$0")/.." && pwd -P)
args=$1/mallard.args
home=$1/$(date +%s)-$$

# Inside the quotes of an argument file a backslash starts an escape.
quoted() { printf '%s' "${1//\\/\\\\}"; }

version=$(sed -n 's#^  <version>\(.*\)</version>$#\1#p' "$root/pom.xml")
class_path=''
mkdir -p "$home"
for module in contracts-abi stake-registry chain-connectors bridge-node/picsou bridge-node testnet; do
  jar=${module##*/}-$version.jar
  cp "$root/$module/target/$jar" "$home/"
  class_path+=$home/$jar:
done
class_path+=$(<"$root/testnet/target/mallard.classpath")

# Nodes and commands share one argument file, and so one cache. The jars in this folder never change.
cache=$home/cache
mkdir "$cache"
aot=''
if "$JAVA_HOME/bin/java" -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -Xmx256m -cp "$class_path" \
  dev.mallard.cli.cache.CacheBuilder "$cache" "$cache" node+command; then
  aot=$cache/node+command.aot
  IFS=: read -ra jars <<<"$class_path"
  class_path=''
  for jar in "${jars[@]}"; do
    if [ -f "$cache/${jar##*/}" ]; then jar=$cache/${jar##*/}; fi
    class_path+=${class_path:+:}$jar
  done
fi
{
  printf '%s\n' '--enable-native-access=ALL-UNNAMED' '--sun-misc-unsafe-memory-access=allow' '-XX:+UseSerialGC'
  printf '%s\n' '-Dstdout.encoding=UTF-8' '-Dstderr.encoding=UTF-8'
  printf -- '-Dmallard.args="%s"\n' "$(quoted "$args")"
  printf -- '-Dmallard.home="%s"\n' "$(quoted "$root")"
  if [ -n "${2-}" ] && [ "$(uname -sm)" = 'Linux x86_64' ]; then
    printf -- '-D%s="%s"\n' java.library.path "$(quoted "$2")" fr.acinq.secp256k1.lib.path "$(quoted "$2")"
  fi
  printf -- '-cp "%s"\n' "$(quoted "$class_path")"
  if [ -n "$aot" ]; then
    printf -- '-XX:AOTCache="%s"\n' "$(quoted "$aot")"
    # By default, a corrupt cache crashes the JVM, and a missing one is reported on standard output.
    printf '%s\n' -XX:+VerifySharedSpaces -Xlog:disable -Xlog:all=warning:stderr
  fi
} >"$home/mallard.args"
mv "$home/mallard.args" "$args"
