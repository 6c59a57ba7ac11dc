# Two regions on this machine. The east votes, and the west has a copy of every keyspace (docs/guides/maintain.md#use-two-regions).
cluster: two-regions
nodes:
  - {
      id: n1,
      client: "127.0.0.1:2379",
      peer: "127.0.0.1:2380",
      data: .data/regions/n1,
      region: east,
    }
  - {
      id: n2,
      client: "127.0.0.1:12379",
      peer: "127.0.0.1:12380",
      data: .data/regions/n2,
      region: east,
    }
  - {
      id: n3,
      client: "127.0.0.1:22379",
      peer: "127.0.0.1:22380",
      data: .data/regions/n3,
      region: east,
    }
  - {
      id: n4,
      client: "127.0.0.1:32379",
      peer: "127.0.0.1:32380",
      data: .data/regions/n4,
      region: west,
      role: standby,
    }
  - {
      id: n5,
      client: "127.0.0.1:42379",
      peer: "127.0.0.1:42380",
      data: .data/regions/n5,
      region: west,
      role: standby,
    }
  - {
      id: n6,
      client: "127.0.0.1:52379",
      peer: "127.0.0.1:52380",
      data: .data/regions/n6,
      region: west,
      role: standby,
    }
