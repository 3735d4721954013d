# Lets commands in a router's container reach that router, through the file that it writes into the image's volume. Sourced, not run.
# shellcheck shell=bash

# Prints the value of the key $1 in that file, or nothing.
local_router() {
  sed -n "s/^$1=//p" "${PEERLINK_CONTAINER_VOLUME:-/nonexistent}/.router" 2> /dev/null || true
}

# Makes the local router the command line's default, unless the environment or these arguments name others.
use_local_router() {
  local server authority
  server=$(local_router server)
  if [ -z "$server" ] || [ -n "${PEERLINK_SERVERS:-}" ] || [[ " $*" == *' --servers'* ]]; then return; fi
  export PEERLINK_SERVERS=$server
  authority=$(local_router ca)
  if [ -n "$authority" ]; then export PEERLINK_CA=${PEERLINK_CA:-$authority}; else export PEERLINK_INSECURE=true; fi
  PEERLINK_OPERATOR_TOKEN=${PEERLINK_OPERATOR_TOKEN:-$(local_router token)}
  export PEERLINK_OPERATOR_TOKEN
}

# Opens descriptor 3 to the address $1.
connect_to() {
  local host=${1%:*}
  exec 3<> "/dev/tcp/${host//[][]/}/${1##*:}"
}

# Succeeds if the local router is alive. It starts no JVM, which a small container has no room for, and needs no curl.
check_health() {
  local probe
  probe=$(local_router probe)
  if [ "${probe##*:}" = 0 ]; then
    connect_to "$(local_router server)"
  else
    connect_to "${probe:-127.0.0.1:7481}" && printf 'GET /healthz HTTP/1.0\r\n\r\n' >&3 && grep -q '"alive":true' <&3
  fi
}
