# Sizes a router's JVM for PEERLINK_MEMORY or for the memory limit of its control group. Sourced, not run.
# shellcheck shell=bash

# The heap in the released conf/jvm.options, and the memory that a router with that heap can use.
DEFAULT_HEAP_MIB=768
DEFAULT_MEMORY_MIB=1536

# Up to this memory limit, a router is not larger than by default.
DEFAULT_LIMIT_MIB=2048

# Prints a line for each memory limit of this process's control group and its ancestors: "own" or "shared", and the file's value.
# $1: the list of the process's groups. $2: the directory in which they are mounted.
memory_limits() {
  local controllers group directory file owner key bytes
  [ -r "$1" ] || return 0
  while IFS=: read -r _ controllers group; do
    case ,$controllers, in
      ,,) directory=$2 file=memory.max ;;
      *,memory,*) directory=$2/memory file=memory.limit_in_bytes ;;
      *) continue ;;
    esac
    owner=own
    while :; do
      # A container can see its own group as the root, under any name. The host's root has no limit.
      [ -n "$group" ] || owner=own
      if { read -r bytes < "$directory$group/$file"; } 2> /dev/null; then echo "$owner $bytes"; fi
      # Under cgroup v1, this field covers the ancestors that a container cannot see.
      if [ -n "$controllers" ] && [ -r "$directory$group/memory.stat" ]; then
        while read -r key bytes; do
          if [ "$key" = hierarchical_memory_limit ]; then echo "shared $bytes"; fi
        done < "$directory$group/memory.stat"
      fi
      [[ $group == */* ]] || break
      group=${group%/*} owner=shared
    done
  done < "$1"
}

# Prints the lowest of these limits in MiB, or nothing. Other containers share an ancestor's limit, so it can only make a router smaller.
memory_limit_mib() {
  local owner bytes lowest='' has_own=''
  while read -r owner bytes; do
    # Without a limit, the value is "max" or a number of 19 digits.
    [[ $bytes =~ ^[0-9]{1,15}$ ]] || continue
    if [ "$owner" = own ]; then has_own=yes; fi
    if [ -z "$lowest" ] || [ $((bytes >> 20)) -lt "$lowest" ]; then lowest=$((bytes >> 20)); fi
  done < <(memory_limits "$@")
  if [ -n "$has_own" ] || [ "${lowest:-0}" -le "$DEFAULT_LIMIT_MIB" ]; then echo "$lowest"; fi
}

# Prints PEERLINK_MEMORY in MiB, or exits if it is invalid.
configured_memory_mib() {
  local mib=0 size='^([0-9]{1,6}) ?([mMgG])i?[bB]?$'
  if [[ $PEERLINK_MEMORY =~ $size ]]; then
    mib=$((10#${BASH_REMATCH[1]}))
    case ${BASH_REMATCH[2]} in g | G) mib=$((mib * 1024)) ;; esac
  fi
  if [ "$mib" -lt 512 ] || [ "$mib" -gt 131072 ]; then
    echo "error: USAGE PEERLINK_MEMORY must be a whole number of m or g, from 512m to 128g, not $PEERLINK_MEMORY" >&2
    exit 2
  fi
  echo "$mib"
}

# Adds the options for $1 MiB, which is less than the default heap and buffers can need. The JVM, RocksDB and a command in the same
# container take about 190 MiB and a fifth of the rest.
size_small() {
  local rest=$((($1 < 448 ? 448 : $1) - 192))
  local heap=$((rest / 2 < DEFAULT_HEAP_MIB ? rest / 2 : DEFAULT_HEAP_MIB)) direct=$((rest * 3 / 10 < 512 ? rest * 3 / 10 : 512))
  options+=("-Xmx${heap}m" "-XX:MaxDirectMemorySize=${direct}m")
  options+=("-Dpeerlink.memory.mib=$((rest + 192 < DEFAULT_MEMORY_MIB ? rest + 192 : DEFAULT_MEMORY_MIB))")
}

# Adds the options for $1 MiB and many sessions.
size_large() {
  local option kept=() collector='-XX:[+]Use(Serial|Parallel|G1|Z|Shenandoah)GC'
  # The tuning for a small serial heap would keep G1 from meeting its pause goal.
  for option in ${options[@]+"${options[@]}"}; do
    case $option in
      -XX:+UseSerialGC | -XX:*NewSize=* | -XX:NewRatio=* | -XX:*SurvivorRatio=* | -XX:*HeapFreeRatio=*) ;;
      *) kept+=("$option") ;;
    esac
  done
  options=(${kept[@]+"${kept[@]}"} "-Xms$(($1 / 2))m" "-Xmx$(($1 / 2))m" "-XX:MaxDirectMemorySize=$(($1 / 3))m" "-Dpeerlink.memory.mib=$1")
  if ! [[ "${options[*]} ${PEERLINK_JAVA_OPTS:-} ${JDK_JAVA_OPTIONS:-} ${JAVA_TOOL_OPTIONS:-}" =~ $collector ]]; then
    options+=(-XX:+UseG1GC -XX:MaxGCPauseMillis=50)
  fi
}

# Adds the options for a limit of $1 MiB. Outside the image, other processes may share the limit, so the router never grows.
size_for_limit() {
  if [ "$1" -lt 480 ]; then
    echo "warning: the memory limit of $1 MiB is below 512 MB, so the kernel may kill this router under load" >&2
  fi
  if [ "$1" -lt "$DEFAULT_LIMIT_MIB" ]; then
    size_small "$1"
  elif [ "$1" -gt "$DEFAULT_LIMIT_MIB" ] && [ -n "${PEERLINK_CONTAINER_VOLUME:-}" ]; then
    size_large $(($1 * 3 / 4 < 131072 ? $1 * 3 / 4 : 131072))
  fi
}

# Adapts the array "options", which holds conf/jvm.options. $1: the memory limit in MiB, or nothing.
size_memory() {
  local mib heap young own
  read -r -d '' -a own <<< "${PEERLINK_JAVA_OPTS:-}" || true
  heap=$(jvm_size_mib '-Xmx|-XX:MaxHeapSize=' ${options[@]+"${options[@]}"})
  if [ -n "${PEERLINK_MEMORY:-}" ]; then
    mib=$(configured_memory_mib) || exit
    if [ "$mib" -lt "$DEFAULT_MEMORY_MIB" ]; then size_small "$mib"; else size_large "$mib"; fi
  elif [ -n "$1" ] && [ "$heap" = "$DEFAULT_HEAP_MIB" ] && [[ ! ${PEERLINK_JAVA_OPTS:-} =~ -Xm[sxn]|HeapSize=|NewSize= ]]; then
    size_for_limit "$1"
  fi
  heap=$(jvm_size_mib '-Xmx|-XX:MaxHeapSize=' ${own[@]+"${own[@]}"})
  if [ -z "$heap" ] && [[ ${options[*]:-} != *-Dpeerlink.memory.mib=* ]]; then
    heap=$(jvm_size_mib '-Xmx|-XX:MaxHeapSize=' ${options[@]+"${options[@]}"})
  fi
  if [ -n "$heap" ] && [ "$heap" -lt 256 ]; then
    echo "warning: the heap of $heap MiB is below 256 MiB, so the router shrinks its caches and queues and carries less load" >&2
    echo "hint: raise -Xmx in PEERLINK_JAVA_OPTS or in $PEERLINK_HOME/conf/jvm.options" >&2
  fi
  # The JVM would give the young generation all that jvm.options allows it, and leave the old one too small for the live data.
  heap=${heap:-$(jvm_size_mib -Xmx ${options[@]+"${options[@]}"})}
  young=$(jvm_size_mib -XX:MaxNewSize= ${options[@]+"${options[@]}"})
  if [ -n "$heap" ] && [ "${young:-0}" -gt $((heap / 2)) ]; then options+=("-XX:MaxNewSize=$((heap / 3))m"); fi
}

# Prints the options that divide the MaxDirectMemorySize of these JVM options. The JDK and each copy of Netty would otherwise use all of it.
# The client ports' Netty gets its own part, so that clients cannot take the buffers that Raft needs. Ratis' Netty uses the JDK's part.
direct_memory_options() {
  local total raft clients all="$* ${JDK_JAVA_OPTIONS:-} ${JAVA_TOOL_OPTIONS:-}"
  local chosen='netty[.](maxDirectMemory|noUnsafe|tryReflectionSetAccessible=false)'
  # Without reflection, Netty can depend on the JDK's part.
  if [[ $all =~ $chosen || $all != *-Dio.netty.tryReflectionSetAccessible=true* ]]; then return; fi
  total=$(jvm_size_mib -XX:MaxDirectMemorySize= "$@")
  # The parts of a smaller total would be too small for a router under load.
  [ "${total:-0}" -ge 72 ] || return 0
  raft=$((total / 3 < 512 ? total / 3 : 512))
  clients=$((total - raft))
  echo "-XX:MaxDirectMemorySize=${raft}m -Dorg.apache.ratis.thirdparty.io.netty.maxDirectMemory=0 -Dio.netty.maxDirectMemory=$((clients << 20))"
}
