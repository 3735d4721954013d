# Three routers in containers on one machine. From the root of the checkout, once, into a directory outside of it:
#   bin/peerlink tls init ~/peerlink-tls n1 n2 n3 && sudo chown -R 10001 ~/peerlink-tls/n?
# (to renew them: sudo bin/peerlink tls issue --replace ~/peerlink-tls n1, then n2 and n3: the files keep their owner)
#   bin/peerlink operator init ann        (put the line that it prints into router.conf)
# then:
#   PEERLINK_TLS=~/peerlink-tls docker compose -f ops/container/compose.yml up --build        (or podman-compose)
# Clients, with "127.0.0.1 n1 n2 n3" in /etc/hosts:
#   bin/peerlink --servers n1:7401,n2:7402,n3:7403 --ca ~/peerlink-tls/ca.pem ...
#   curl --cacert ~/peerlink-tls/ca.pem https://n1:7421/v1/cluster/leader
x-router: &router
  image: peerlink
  pull_policy: never
  restart: unless-stopped
  # shutdown.drain plus 30 s.
  stop_grace_period: 60s
  # Docker's default keeps every line for ever, mostly on the disk that the data are on.
  logging: {driver: json-file, options: {max-size: 50m, max-file: "5"}}
  # Podman's default image format has no health check.
  healthcheck:
    test: peerlink-server health
    interval: 10s
    timeout: 5s
    start_period: 60s

services:
  n1:
    <<: *router
    # Only one service builds the image, because parallel builds of one name can fail.
    build: {context: ../.., dockerfile: ops/container/Containerfile}
    environment: {PEERLINK_ROUTER_ID: n1}
    ports: ["127.0.0.1:7401:7401", "127.0.0.1:7421:7421", "127.0.0.1:7481:7481"]
    volumes:
      - "./router.conf:/etc/peerlink/router.conf:ro"
      - "${PEERLINK_TLS:?the directory that peerlink tls init wrote}/n1:/etc/peerlink/tls:ro"
      - "n1:/var/lib/peerlink"
  n2:
    <<: *router
    environment: {PEERLINK_ROUTER_ID: n2}
    ports: ["127.0.0.1:7402:7402", "127.0.0.1:7422:7421", "127.0.0.1:7482:7481"]
    volumes:
      - "./router.conf:/etc/peerlink/router.conf:ro"
      - "${PEERLINK_TLS:?the directory that peerlink tls init wrote}/n2:/etc/peerlink/tls:ro"
      - "n2:/var/lib/peerlink"
  n3:
    <<: *router
    environment: {PEERLINK_ROUTER_ID: n3}
    ports: ["127.0.0.1:7403:7403", "127.0.0.1:7423:7421", "127.0.0.1:7483:7481"]
    volumes:
      - "./router.conf:/etc/peerlink/router.conf:ro"
      - "${PEERLINK_TLS:?the directory that peerlink tls init wrote}/n3:/etc/peerlink/tls:ro"
      - "n3:/var/lib/peerlink"

volumes: {n1: {}, n2: {}, n3: {}}
