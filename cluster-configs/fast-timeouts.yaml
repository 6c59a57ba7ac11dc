# Three voters that detect a leader failure five times faster than the default, at the cost of an
# election whenever a machine stalls for 200 ms.
cluster: fast-timeouts
raft: { heartbeatMs: 20, electionTimeoutMs: 200 }
nodes:
  - { id: n1, client: "127.0.0.1:2379", peer: "127.0.0.1:2380", data: .data/fast/n1 }
  - { id: n2, client: "127.0.0.1:22379", peer: "127.0.0.1:22380", data: .data/fast/n2 }
  - { id: n3, client: "127.0.0.1:32379", peer: "127.0.0.1:32380", data: .data/fast/n3 }
