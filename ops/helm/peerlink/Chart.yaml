apiVersion: v2
name: peerlink
description: A replicated message router
type: application
version: 0.9.0
appVersion: "0.9.0"
kubeVersion: ">=1.25.0-0"
