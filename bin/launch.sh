# Shared by the start scripts: finds the distribution (builds it in a fresh checkout) and Java. Sourced, not run.
# shellcheck shell=bash

# Sets PEERLINK_HOME to the directory that holds lib/ and conf/. $1: directory of the calling script, links resolved.
find_distribution() {
  if [ -d "$1/../lib" ]; then
    PEERLINK_HOME=$(cd "$1/.." && pwd)
    return
  fi
  CHECKOUT=$(cd "$1/.." && pwd)
  PEERLINK_HOME=$CHECKOUT/bin/target/dist
  if [ -n "${PEERLINK_NO_BUILD:-}" ] && [ -d "$PEERLINK_HOME/lib" ]; then
    return
  fi
  if needs_build; then
    mkdir -p "$CHECKOUT/target"
    (
      # One build at a time; who waited finds it done.
      if command -v flock > /dev/null; then flock 9; else lock_directory "$CHECKOUT/target/build.lock.d"; fi
      if needs_build; then build; fi
    ) 9> "$CHECKOUT/target/build.lock" || exit 1
  fi
}

# Where flock is missing (macOS): making a directory is atomic too. Held until the calling subshell ends.
lock_directory() {
  for _ in $(seq 600); do
    if mkdir "$1" 2> /dev/null; then
      lock=$1
      trap 'rmdir "$lock"' EXIT
      trap 'exit 1' INT TERM
      return
    fi
    sleep 1
  done
  echo "error: another build has held $1 for ten minutes" >&2
  echo "hint: if no build is running, the lock is stale; remove that directory" >&2
  exit 1
}

# Maven stamps lib/.built with the build's start, so an edit made meanwhile counts as newer.
needs_build() {
  [ ! -f "$PEERLINK_HOME/lib/.built" ] \
    || [ -n "$(find "$CHECKOUT"/*/src/main "$CHECKOUT"/*/pom.xml "$CHECKOUT/pom.xml" "$CHECKOUT/conf" \
      "$CHECKOUT/cli/bench/src/main" "$CHECKOUT/cli/bench/pom.xml" "$CHECKOUT/client/js/src" \
      "$CHECKOUT"/server/{ui,chat,console}/src "$CHECKOUT/server/scripts" "$CHECKOUT/server/package-lock.json" \
      -newer "$PEERLINK_HOME/lib/.built" -type f 2> /dev/null | head -n 1)" ]
}

build() {
  log=$CHECKOUT/target/build.log
  if ! command -v mvn > /dev/null; then
    echo "error: PeerLink is not built yet and Maven (mvn) is not on the PATH" >&2
    echo "hint: install Maven 3.10 or newer, or use a packaged distribution" >&2
    return 1
  fi
  if [[ ! $(node --version 2> /dev/null) =~ ^v([0-9]+) ]] || [ "${BASH_REMATCH[1]}" -lt 26 ]; then
    echo "error: PeerLink must be built, and Node.js 26 or newer is not on the PATH" >&2
    echo "hint: install Node.js 26 with npm, or use a packaged distribution, which needs only Java" >&2
    return 1
  fi
  echo "Building PeerLink (first use or changed sources; the very first time takes a few minutes) ..." >&2
  if ! mvn -q -B -f "$CHECKOUT/pom.xml" -Dquick -Drelease.skip -pl bin -am package > "$log" 2>&1 < /dev/null; then
    echo "error: the build failed; last lines of $log:" >&2
    tail -n 20 "$log" >&2
    return 1
  fi
}

# Prints Java's version, from the installation's file "release" if there is one: to ask Java itself takes a tenth of a command's time.
java_version() {
  local java target
  java=$(command -v "$JAVA") || return
  while [ -L "$java" ]; do
    target=$(readlink "$java")
    case $target in
      /*) java=$target ;;
      *) java=${java%/*}/$target ;;
    esac
  done
  sed -n 's/^JAVA_VERSION=/java version /p' "${java%/*}/../release" 2> /dev/null | grep . || "$JAVA" -version 2>&1
}

# Java reads arguments and names of files in the locale's encoding. Where no locale is set, or one that is not installed, it would take each
# byte of an umlaut for an unknown character. And the first file that it opens must not become its standard input.
prepare_for_java() {
  if [ "$(locale charmap 2> /dev/null)" = ANSI_X3.4-1968 ]; then
    { export LC_ALL=C.UTF-8; } 2> /dev/null
  fi
  { : 3<&0; } 2> /dev/null || exec < /dev/null
}

# Sets JAVA to a Java 25 or newer, and major to its feature version.
find_java() {
  JAVA=java
  if [ -n "${JAVA_HOME:-}" ]; then
    JAVA=$JAVA_HOME/bin/java
  fi
  if ! version=$(java_version); then
    echo "error: Java was not found${JAVA_HOME:+ in JAVA_HOME ($JAVA_HOME)}" >&2
    echo "hint: install a JDK 25 or newer and put it on the PATH, or set JAVA_HOME" >&2
    exit 1
  fi
  major=$(printf '%s\n' "$version" | sed -n 's/.*version "\([0-9]*\).*/\1/p' | head -n 1)
  if [ -z "$major" ] || [ "$major" -lt 25 ]; then
    echo "error: $JAVA is too old: $(printf '%s\n' "$version" | head -n 1)" >&2
    echo "hint: PeerLink needs Java 25 or newer; set JAVA_HOME to such a JDK" >&2
    exit 1
  fi
}

# Options of a jvm.options file, without comments, one word each.
jvm_options() {
  # An editor may have left CR line ends, a byte order mark, or comments in another encoding.
  LC_ALL=C tr '\r' '\n' < "$1" | LC_ALL=C sed -e $'1s/^\xef\xbb\xbf//' -e 's/#.*//' | tr -s '[:space:]' '\n' | sed '/^$/d'
}

# Prints the size in MiB that the last matching JVM option sets, or nothing. $1: a pattern for the option's name. The rest: the options.
jvm_size_mib() {
  local pattern="^($1)([0-9]{1,15})([kKmMgG]?)\$" option mib=
  shift
  for option in "$@"; do
    [[ $option =~ $pattern ]] || continue
    mib=$((10#${BASH_REMATCH[2]}))
    case ${BASH_REMATCH[3]} in
      '') mib=$((mib >> 20)) ;;
      k | K) mib=$((mib >> 10)) ;;
      g | G) mib=$((mib << 10)) ;;
    esac
  done
  echo "$mib"
}

# Sets RUNTIME_OPTIONS to the JVM options that depend on the installation. $1: the command. $2: its JVM options from a file, if any.
find_runtime_options() {
  # RocksDB, Netty and JLine load native libraries, and Netty and protobuf use sun.misc.Unsafe. The JVM warns about both.
  RUNTIME_OPTIONS=(--enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow)
  RUNTIME_OPTIONS+=("-Djava.library.path=$PEERLINK_HOME/lib/native")
  # Before 25.0.5, the JVM runs the call adapters of an AOT cache without checking that this processor can (JDK-8388703).
  if [ "$major" -eq 25 ]; then
    RUNTIME_OPTIONS+=(-XX:+UnlockDiagnosticVMOptions -XX:-AOTAdapterCaching)
    # A method that the cache's short training did not optimize would wait 250 times as long as usual for the optimizing compiler.
    RUNTIME_OPTIONS+=(-XX:Tier2ProfileDelayFactor=20)
  fi
  # A training run must not build on the archives that it replaces.
  [ -z "${CLASS_ARCHIVE_TRAINING:-}" ] || return 0
  # The JVM refuses to start with options for both an AOT cache and a class archive.
  case "${2:-} ${PEERLINK_JAVA_OPTS:-} ${JDK_JAVA_OPTIONS:-} ${JAVA_TOOL_OPTIONS:-}" in
    *-XX:AOT*) return ;;
    *-Xshare:* | *-XX:SharedArchive* | *-XX:SharedClassList* | *-XX:DumpLoadedClassList* | *ArchiveClassesAtExit* | *RecordDynamicDumpInfo*) ;;
    *)
      if [ -f "$PEERLINK_HOME/lib/$1.aot" ]; then
        RUNTIME_OPTIONS+=("-XX:AOTCache=$PEERLINK_HOME/lib/$1.aot" '-Xlog:aot*=off')
        return
      fi
      ;;
  esac
  if [ -f "$PEERLINK_HOME/lib/$1.jsa" ]; then
    RUNTIME_OPTIONS+=("-XX:SharedArchiveFile=$PEERLINK_HOME/lib/$1.jsa")
  fi
}

# Prints the JVM options for a router that is not in production, except for settings that the user has chosen.
# $1: dev, demo or cluster. $2: the JVM options from a file.
purpose_options() {
  local chosen="$2 ${PEERLINK_JAVA_OPTS:-} ${JDK_JAVA_OPTIONS:-} ${JAVA_TOOL_OPTIONS:-}"
  # The optimizing compiler costs CPU time at startup, and pays only under load. Benchmarks use bin/cluster, so it keeps that compiler.
  if [[ $1 =~ ^(dev|demo)$ && ! $chosen =~ TieredStopAtLevel|TieredCompilation|CompilationMode ]]; then
    echo -XX:TieredStopAtLevel=1
  fi
  # Routers share the pages of a class archive only if the JVM does not move it to a random address. Any release of Java may drop this
  # diagnostic option and then refuse to start, so only releases that are known to have it get it.
  if [[ $1 =~ ^(demo|cluster)$ && $major -eq 25 && $chosen != *ArchiveRelocationMode* ]]; then
    echo -XX:+UnlockDiagnosticVMOptions -XX:ArchiveRelocationMode=0
  fi
}

# Creates the class data archives in lib/. They are valid only for this directory and this Java. The router's archive is an AOT cache,
# which also holds the JIT compiler's profiles.
create_class_archives() {
  local lib=$PEERLINK_HOME/lib output archive=peerlink-server.aot java
  if [ ! -w "$lib" ]; then
    echo "error: cannot write to $lib" >&2
    echo "hint: run this command as the user that installed PeerLink" >&2
    return 1
  fi
  CLASS_ARCHIVE_TRAINING=1 find_runtime_options peerlink
  # The training run starts routers of its own, which must not see the settings of a real one. The JVM options match bin/peerlink's.
  java=(env -i CLASS_ARCHIVE_TRAINING=1 PATH="$PATH" JAVA_HOME="${JAVA_HOME:-}" LANG="${LANG:-}" LC_ALL="${LC_ALL:-}"
    "$JAVA" -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Xmx1g "${RUNTIME_OPTIONS[@]}" -cp "$lib/*:$lib/cli/*")
  if ! output=$(
    exec 2>&1
    lists=$(mktemp -d) || exit
    # A JVM can crash on an incomplete archive, so both archives get their names only when they are complete.
    staged=$lib/.archives.new
    trap 'rm -rf "$lists" "$staged"' EXIT
    rm -rf "$staged" && mkdir "$staged" || exit
    "${java[@]}" -Djava.io.tmpdir="$lists" -Xlog:disable -XX:DumpLoadedClassList="$lists/loaded" -Dpeerlink.log.command=true \
      io.peerlink.cli.bench.training.CdsTrainingRun "$PEERLINK_HOME" "$staged/$archive" || exit
    # Archiving these lambdas would link many of picocli's classes, and the JVM omits an old class that is linked.
    # Vert.x and its Netty served the training's WebSocket users. Among the commands, only benchmarks need them.
    grep -Ev '^@lambda-proxy .*picocli/|(^|[ L])io/(vertx|netty)/' "$lists/loaded" > "$lists/archived" || exit
    "${java[@]}" -Xshare:dump -XX:SharedClassListFile="$lists/archived" -XX:SharedArchiveFile="$staged/peerlink.jsa" || exit
    # A router creates files for its own user only.
    chmod 444 "$staged/peerlink.jsa" "$staged/$archive" || exit
    mv -f "$staged/peerlink.jsa" "$staged/$archive" "$lib"
  ); then
    printf '%s\n' "$output" | tail -n 20 >&2
    echo "error: cannot create the class archives in $lib; any previous archives remain" >&2
    echo "hint: check the free disk space; PeerLink also works without the archives, but starts more slowly" >&2
    return 1
  fi
  echo "Created the class archives in $lib"
}
