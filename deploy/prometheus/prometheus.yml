# Scrapes every portal process, by container name, and RabbitMQ.
global: { scrape_interval: 15s, evaluation_interval: 15s }
rule_files: [alerts.yml]
alerting:
  alertmanagers:
    - static_configs: [{ targets: ["alertmanager:9093"] }]
scrape_configs:
  - job_name: portal
    static_configs:
      - targets:
          - gateway:9090
          - identity:9090
          - cases:9090
          - documents:9090
          - notify:9090
          - identity-relay:9090
          - cases-relay:9090
          - documents-relay:9090
          - notify-relay:9090
          - documents-inspector:9090
          - lifeline:9090
    relabel_configs:
      - { source_labels: [__address__], regex: "(.+):.*", target_label: process }
  - job_name: rabbitmq
    static_configs: [{ targets: ["rabbitmq:15692"], labels: { process: rabbitmq } }]
