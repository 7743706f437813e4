apiVersion: 1
providers:
  - name: mallard
    type: file
    options:
      path: /etc/grafana/dashboards
