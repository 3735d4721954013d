# Sourced by the scripts here that measure three routers of their own, on ports from BASE_PORT (7600): sets checkout, servers and scratch,
# a directory that is gone at the end, as the routers are, and the process $load.
checkout=$(CDPATH='' cd -- "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd -P)
base=${BASE_PORT:-7600}
servers=127.0.0.1:$((base + 1)),127.0.0.1:$((base + 2)),127.0.0.1:$((base + 3))
scratch=$(mktemp -d)
load=

end_all() {
  if [ -n "$load" ]; then
    kill "$load" 2>/dev/null || true
    wait "$load" || true # Else it may write into the directory that goes.
  fi
  "$checkout/bin/cluster" stop --dir "$scratch/cluster" --base-port "$base" >"$scratch/stop" 2>&1 || true
  rm -rf "$scratch"
}
trap end_all EXIT

start_cluster() {
  "$checkout/bin/cluster" start --dir "$scratch/cluster" --base-port "$base" >"$scratch/start"
}

# One of the routers' metrics, of each a line; nothing of a router that does not answer.
metric() {
  for router in 1 2 3; do
    curl -s -m 10 "http://127.0.0.1:$((base + 80 + router))/metrics" \
      | awk -v name="$1" '$1 ~ "^" name "([{]|$)" {printf "%.0f\n", $2}' || true
  done
}

# Memory of all three routers, in MB.
resident() {
  metric peerlink_resident_bytes | awk '{sum += $1} END {printf "%d", sum / 1000000}'
}
