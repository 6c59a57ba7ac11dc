# The cluster file of compose.yaml. The client addresses are the published ports on the machine that runs the containers.
cluster: containers
# The compose file gives the nodes a private network, and publishes their ports only on loopback.
allowAnonymous: [clients, peers]
nodes:
  - id: n1
    client: "localhost:2379"
    peer: "n1:2380"
    listen: { client: "0.0.0.0:2379", peer: "0.0.0.0:2380" }
    data: /data/n1
  - id: n2
    client: "localhost:22379"
    peer: "n2:2380"
    listen: { client: "0.0.0.0:2379", peer: "0.0.0.0:2380" }
    data: /data/n2
  - id: n3
    client: "localhost:32379"
    peer: "n3:2380"
    listen: { client: "0.0.0.0:2379", peer: "0.0.0.0:2380" }
    data: /data/n3
