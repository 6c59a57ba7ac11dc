# Three nodes, Prometheus and Grafana on one machine, for a trial. In a clone of the repository:
#   npm run pack && docker compose --file cluster-configs/container/compose.yaml up
# Then `holdfast status` works on this machine. Grafana is at http://localhost:3000, Prometheus at http://localhost:9090.
name: holdfast

x-node: &node
  image: holdfast:0.6.0
  build: { context: ../../packed, dockerfile: ../cluster-configs/container/Containerfile }
  restart: always
  stop_grace_period: 30s
  read_only: true
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]

services:
  n1:
    <<: *node
    command: [serve, --config, /etc/holdfast/cluster.yaml, --node, n1]
    volumes: ["./cluster.yaml:/etc/holdfast/cluster.yaml:ro", "n1:/data"]
    ports: ["127.0.0.1:2379:2379"]
  n2:
    <<: *node
    command: [serve, --config, /etc/holdfast/cluster.yaml, --node, n2]
    volumes: ["./cluster.yaml:/etc/holdfast/cluster.yaml:ro", "n2:/data"]
    ports: ["127.0.0.1:22379:2379"]
  n3:
    <<: *node
    command: [serve, --config, /etc/holdfast/cluster.yaml, --node, n3]
    volumes: ["./cluster.yaml:/etc/holdfast/cluster.yaml:ro", "n3:/data"]
    ports: ["127.0.0.1:32379:2379"]
  prometheus:
    image: prom/prometheus:v3.5.0
    command: [--config.file=/etc/prometheus/prometheus.yaml]
    volumes:
      - ./prometheus.yaml:/etc/prometheus/prometheus.yaml:ro
      - ../monitoring/alerts.yaml:/etc/prometheus/alerts.yaml:ro
    ports: ["127.0.0.1:9090:9090"]
  grafana:
    image: grafana/grafana:12.1.0
    environment: { GF_AUTH_ANONYMOUS_ENABLED: "true", GF_AUTH_ANONYMOUS_ORG_ROLE: Admin }
    volumes:
      - ./grafana-source.yaml:/etc/grafana/provisioning/datasources/holdfast.yaml:ro
      - ../monitoring/grafana/dashboards:/etc/grafana/provisioning/dashboards:ro
    ports: ["127.0.0.1:3000:3000"]

volumes: { n1: {}, n2: {}, n3: {} }
