# Sets up a private Podman that pulls nothing, with local stand-ins for the Containerfile's base images. Sourced by run.
# shellcheck shell=bash
# shellcheck disable=SC2154 # run sets checkout and work

# Creates the engine in $work. The caller has network and mount namespaces of its own.
start_engine() {
  ip link set lo up
  mount -t tmpfs tmpfs /run
  mkdir "$work/bin"
  export CONTAINERS_STORAGE_CONF=$work/storage.conf CONTAINERS_CONF=$work/containers.conf TMPDIR=$work
  printf '[storage]\ndriver = "overlay"\ngraphroot = "%s"\nrunroot = "/run/containers"\n' "$work/storage" > "$CONTAINERS_STORAGE_CONF"
  cat > "$CONTAINERS_CONF" << END
[containers]
cgroups = "no-conmon"
default_ulimits = []
log_driver = "k8s-file"
[engine]
runtime = "runc"
cgroup_manager = "cgroupfs"
events_logger = "file"
lock_type = "file"
[network]
network_backend = "netavark"
network_config_dir = "$work/networks"
END
  # Compose calls Podman too. Without these options, it could pull an image or leave control groups behind.
  cat > "$work/bin/podman" << END
#!/usr/bin/env bash
case \$1 in
  run | create | build) set -- "\$1" --pull=never --cgroup-parent=${work##*/} "\${@:2}" ;;
esac
exec $(command -v podman) "\$@"
END
  chmod +x "$work/bin/podman"
  PATH=$work/bin:$PATH
  weigh_containers
}

# By default, all containers together get the CPU share of one thread. Beside other tests, three cold routers then elect no leader.
weigh_containers() {
  local threads=8 group=${work##*/}
  if [ -f /sys/fs/cgroup/cpu/cpu.shares ]; then
    mkdir "/sys/fs/cgroup/cpu/$group"
    echo $((threads * 1024)) > "/sys/fs/cgroup/cpu/$group/cpu.shares"
  elif grep -qsw cpu /sys/fs/cgroup/cgroup.subtree_control; then
    mkdir "/sys/fs/cgroup/$group"
    echo $((threads * 100)) > "/sys/fs/cgroup/$group/cpu.weight"
  fi
}

stop_engine() {
  podman rm --all --force --time 0 &> /dev/null || true
  umount -l "$work/storage/overlay" 2> /dev/null || true
  find /sys/fs/cgroup -depth -type d -path "*/${work##*/}*" -exec rmdir {} + 2> /dev/null || true
}

# Imports one image under the names of all base images. It has this machine's JDK, a few of its programs, and an mvn that only copies
# the slim archive from /archive.
import_base_images() {
  local root=$work/base java program programs=() name
  java=${JAVA_HOME:-$(dirname "$(dirname "$(readlink -f "$(command -v java)")")")}
  mkdir -p "$root"/{etc,opt/java/openjdk,root,tmp,usr/{bin,lib,lib64,local/bin,sbin,share/maven},var/lib}
  chmod 1777 "$root/tmp"
  ln -s usr/bin usr/lib usr/lib64 usr/sbin "$root"
  for program in bash cat chmod cp dirname env find grep groupadd gzip head install ln locale mkdir mktemp mv readlink rm sed sh sleep tail \
    tar tr uname useradd; do
    programs+=("$(PATH=$PATH:/usr/sbin type -P "$program")")
  done
  cp -L "${programs[@]}" "$root/usr/bin"
  cp -rL "$java"/{bin,conf,lib,release} "$root/opt/java/openjdk" 2> /dev/null || true
  { ldd "${programs[@]}" "$java"/lib/{server/libjvm,libzip,libnio}.so || true; } | grep -oP '\s\K/(usr/)?lib\S+' | grep -v "^$java" | sort -u \
    | while read -r name; do install -D "$name" "$root$name"; done
  # RocksDB's library needs these, but not every JDK links them.
  for name in /usr/lib/*-linux-gnu/lib{dl.so.2,gcc_s.so.1,pthread.so.0,rt.so.1,stdc++.so.6}; do install -D "$name" "$root$name"; done
  cp -r --parents /usr/lib/locale/C.utf8 "$root"
  echo root:x:0:0::/root:/bin/sh > "$root/etc/passwd"
  echo root:x:0: > "$root/etc/group"
  touch "$root/etc/login.defs"
  printf '#!/bin/sh\nmkdir -p bin/target && cp /archive/*-slim.tar.gz bin/target\n' > "$root/usr/bin/mvn"
  chmod +x "$root/usr/bin/mvn"
  tar -c -C "$root" . | podman import -q --change ENV=JAVA_HOME=/opt/java/openjdk \
    --change ENV=PATH=/opt/java/openjdk/bin:/usr/local/bin:/usr/bin - base > /dev/null
  rm -rf "$root"
  awk '$1 == "FROM" { print $2 }' "$checkout/ops/container/Containerfile" | xargs podman tag base
}
