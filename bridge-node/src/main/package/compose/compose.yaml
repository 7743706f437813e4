# A bridge node with Prometheus and Grafana. docs/operate/CONTAINERS.md lists the files and variables that it needs.
name: mallard

x-service: &service
  restart: unless-stopped
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  logging:
    driver: local # Unlike the default driver, it rotates the log.

services:
  node:
    <<: *service
    image: ${NODE_IMAGE:?name the Mallard image that you built}
    # No registry publishes the image, so a pull by a short name could give the key to a third party's program.
    pull_policy: never
    # Compose refuses to scale a service with a container name.
    container_name: ${COMPOSE_PROJECT_NAME}-node
    command: [run, --config=/etc/mallard/node.toml]
    working_dir: /etc/mallard
    user: "10001:10001"
    read_only: true
    tmpfs: ["/tmp:mode=1777,size=256m"]
    mem_limit: 1g
    stop_grace_period: 60s
    environment:
      MALLARD_DATA_FOLDER: /var/lib/mallard
      MALLARD_NET_LISTEN_HOST: 0.0.0.0
      MALLARD_NET_PORT: "7001"
      MALLARD_API_HOST: 0.0.0.0
      MALLARD_API_PORT: "8001"
      MALLARD_API_TOKEN_FILE: /etc/mallard/api.token
    extra_hosts: ["host.docker.internal:host-gateway"]
    ports:
      - ${PEER_PORT:-7001}:7001
      - 127.0.0.1:${API_PORT:-8001}:8001
    volumes:
      - type: bind
        source: ${NODE_FOLDER:?give the absolute path of the folder with node.toml}
        target: /etc/mallard
        read_only: true
        bind: { create_host_path: false }
      # Not a named volume: every project with this key must meet the same store's lock, and `down --volumes` must keep the store.
      - type: bind
        source: ${NODE_DATA:?set it to the data folder, which for an existing node is its present one}
        target: /var/lib/mallard
        bind: { create_host_path: false }

  prometheus:
    <<: *service
    image: prom/prometheus:v3.5.0
    # A secret keeps the owner and mode of its file on the host.
    group_add: ["10001"]
    secrets: [api-token]
    ports:
      - 127.0.0.1:${PROMETHEUS_PORT:-9090}:9090
    volumes:
      - ./prometheus.yml:/etc/prometheus/prometheus.yml:ro
      - ../monitoring/alerts.yml:/etc/prometheus/alerts.yml:ro
      - prometheus:/prometheus

  grafana:
    <<: *service
    image: grafana/grafana:12.2.0
    group_add: ["10001"]
    secrets: [grafana-password]
    environment:
      GF_SECURITY_ADMIN_PASSWORD__FILE: /run/secrets/grafana-password
      GF_DASHBOARDS_DEFAULT_HOME_DASHBOARD_PATH: /etc/grafana/dashboards/mallard.json
      GF_ANALYTICS_REPORTING_ENABLED: "false"
    ports:
      - 127.0.0.1:${GRAFANA_PORT:-3000}:3000
    volumes:
      - ./grafana/datasource.yml:/etc/grafana/provisioning/datasources/mallard.yml:ro
      - ./grafana/dashboards.yml:/etc/grafana/provisioning/dashboards/mallard.yml:ro
      - ../monitoring/dashboard.json:/etc/grafana/dashboards/mallard.json:ro
      - grafana:/var/lib/grafana

secrets:
  api-token:
    file: ${NODE_FOLDER}/api.token
  grafana-password:
    file: ${NODE_FOLDER}/grafana.password

volumes:
  prometheus:
  grafana:
