# What the image runs without arguments. The peer port stays inside the container.
# The node serves no clients until it has HOLDFAST_ROOT_PASSWORD, or HOLDFAST_ALLOW_ANONYMOUS=clients.
cluster: holdfast
nodes:
  - id: n1
    client: "localhost:2379"
    peer: "127.0.0.1:2380"
    listen: { client: "0.0.0.0:2379" }
    data: /data/n1
