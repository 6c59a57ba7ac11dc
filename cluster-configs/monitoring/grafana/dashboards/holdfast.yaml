apiVersion: 1
providers:
  - name: Holdfast
    # The directory of this file, if Grafana was started as in docs/guides/monitor.md.
    options: { path: $GF_PATHS_PROVISIONING/dashboards }
