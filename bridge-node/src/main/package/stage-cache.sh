#!/bin/sh
# Usage: stage-cache.sh FOLDER NODE_JAR ROCKSDB_CLASSES ROCKSDB_VERSION TIME RUNTIME
# Completes the packages' lib/ in FOLDER, where Maven has put the dependencies, and builds the AOT caches for RUNTIME
# as an operator would. TIME is the time of all files in the archives. Needs JAVA_HOME.
set -eu
folder=$1 node_jar=$2 rocksdb_classes=$3 rocksdb_version=$4 time=$5 runtime=$6
sources=$(dirname -- "$0")

mkdir -p "$folder/bin"
cp "$sources/mallard-cache" "$folder/bin/"
cp "$sources/launch.sh" "$node_jar" "$folder/lib/"
# The JVM caches no class from a folder.
"$JAVA_HOME/bin/jar" --create --no-manifest "--date=$time" \
  --file "$folder/lib/rocksdbjni-$rocksdb_version-classes.jar" -C "$rocksdb_classes" org
# The JVM refuses a cache if a jar's time differs from the one that it recorded.
touch -d "$time" "$folder"/lib/*.jar
JAVA_HOME=$runtime "$folder/bin/mallard-cache"
