apiVersion: v2
name: holdfast
description: A distributed, replicated key-value store that speaks the etcd v3 API.
version: 0.6.0
appVersion: 0.6.0
kubeVersion: ">=1.30.0-0"
