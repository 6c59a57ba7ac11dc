cluster: single-job
nodes:
  - { id: n1, client: "127.0.0.1:7001", peer: "127.0.0.1:7101", data: .data/n1 }
  - { id: n2, client: "127.0.0.1:7002", peer: "127.0.0.1:7102", data: .data/n2 }
  - { id: n3, client: "127.0.0.1:7003", peer: "127.0.0.1:7103", data: .data/n3 }
