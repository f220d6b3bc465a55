# A complete Prometheus configuration for one hospital. The alert rules need the job's name.
global:
  scrape_interval: 15s
  evaluation_interval: 15s

rule_files:
  - /usr/share/caduceus/monitoring/alerts.yml

scrape_configs:
  - job_name: caduceus
    static_configs:
      - targets: ['127.0.0.1:7009']
