global:
  scrape_interval: 15s
  evaluation_interval: 15s

# To be notified of these alerts, name your Alertmanager under `alerting`.
rule_files:
  - alerts.yml

scrape_configs:
  # The alerts select this job's name.
  - job_name: mallard
    authorization:
      credentials_file: /run/secrets/api-token
    static_configs:
      - targets: ["node:8001"]
