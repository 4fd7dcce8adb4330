# Alarms for the portal's operators. `severity: urgent` needs action now, `soon` by the next working day.
# Each alarm has a page in deploy/runbook; tests/unit/local/test_alarms.py shows when it fires.
# Every target needs the label `process`. All replicas report the gauges of shared state, such as a backlog, so those use `max`.
groups:
  - name: emergencies
    rules:
      - alert: EmergencyWaits
        expr: spool_oldest_seconds > 60
        labels: { severity: urgent }
        annotations: { summary: An emergency report has waited for notify for more than a minute }
      - alert: EmergencyUnheard
        expr: lifeline_pending > 0
        for: 2m
        labels: { severity: urgent }
        annotations: { summary: No on-call phone has been reached about an emergency report }
      - alert: EmergencyUnreplicated
        expr: increase(spool_unreplicated_total[15m]) > 0 or (spool_peers_configured > 0 and spool_peers_reachable == 0)
        for: 5m
        labels: { severity: soon }
        annotations: { summary: A gateway cannot copy emergency reports to another gateway }
      - alert: LifelineDeaf
        expr: lifeline_broker_connected == 0
        for: 5m
        labels: { severity: soon }
        annotations: { summary: The lifeline is disconnected from RabbitMQ }
      - alert: HeartbeatUnheard
        expr: increase(heartbeats_total{outcome="not_heard"}[10m]) > 5
        labels: { severity: soon }
        annotations: { summary: The external heartbeat monitor cannot be reached }
      - alert: TelephoneFails
        expr: sum by (provider, kind) (increase(telephone_requests_total{outcome=~"nottaken|unknown"}[15m])) > 5
        labels: { severity: urgent }
        annotations: { summary: A telephone provider is not accepting SMS or calls }

  - name: processes
    rules:
      - alert: ProcessDown
        # A process without pods has no `up` series, so this compares with the last 24 hours.
        expr: count by (process) (last_over_time(up{process!=""}[1d])) unless on (process) up == 1
        for: 2m
        labels: { severity: urgent }
        annotations: { summary: No replica of a process is responding }
      - alert: ReplicaDown
        expr: up{process!=""} == 0 and on (process) up == 1
        for: 10m
        labels: { severity: soon }
        annotations: { summary: One of a process's replicas is not responding }
      - alert: BrokerBlocks
        expr: rabbitmq_alarms_memory_used_watermark == 1 or rabbitmq_alarms_free_disk_space_watermark == 1
        for: 1m
        labels: { severity: urgent }
        annotations: { summary: RabbitMQ is blocking publishers because memory or disk is low }
      - alert: EventsParked
        expr: max by (process) (inbox_parked) > 0
        for: 5m
        labels: { severity: soon }
        annotations: { summary: An event could not be handled and waits for an administrator }
      - alert: EventsWait
        expr: max by (process) (outbox_waiting) >= 100 or max by (process) (inbox_waiting) > 500
        for: 10m
        labels: { severity: urgent }
        annotations: { summary: Events are backing up in an outbox or inbox }
      - alert: NobodyPublishes
        expr: max by (process) (relay_active) == 0
        for: 2m
        labels: { severity: urgent }
        annotations: { summary: No relay publishes the events of a service }
      - alert: WorkFails
        expr: sum by (process, sweep) (increase(sweeps_total{outcome="failed"}[15m])) > 3
        labels: { severity: soon }
        annotations: { summary: A periodic task is failing repeatedly }
      - alert: MessageRejected
        expr: sum by (queue) (increase(events_rejected_total[1h])) > 0
        labels: { severity: soon }
        annotations: { summary: An invalid message was moved to a dead-letter queue }
      - alert: DeadLetters
        expr: max by (process) (dead_letters) > 0
        for: 5m
        labels: { severity: soon }
        annotations: { summary: A service's dead-letter queue holds messages that it has not handled }
      - alert: AccountRejected
        expr: >-
          max by (account, setting) (provider_account_fault) > 0
          or max by (provider, account, setting) (telephone_account_fault) > 0
        for: 5m
        labels: { severity: urgent }
        annotations: { summary: "A provider rejects our account for {{ $labels.account }}; check {{ $labels.setting }}" }
      - alert: OnCallPhoneBlocked
        expr: max by (utility) (on_call_phones_blocked) > 0
        labels: { severity: soon }
        annotations: { summary: "An on-call phone at {{ $labels.utility }} has blocked the portal's SMS" }
      - alert: MailSetAside
        expr: max by (process) (inbound_mails_set_aside) > 0
        for: 5m
        labels: { severity: soon }
        annotations: { summary: A mail in the portal's mailbox must be read by a person }

  - name: misuse
    rules:
      - alert: MassDownload
        expr: max by (tag) (audit_peak_reads) > 300 or max by (tag) (audit_peak_reads{tag="list_exported"}) > 20
        labels: { severity: soon }
        annotations: { summary: One user or key reads unusually many cases or files }
      - alert: LoginsFail
        expr: max(audit_failed_logins) > 50
        labels: { severity: soon }
        annotations: { summary: Many logins have failed in ten minutes }

  - name: people
    rules:
      - alert: RequestsBreak
        expr: >-
          sum(increase(http_requests_total{status=~"5.."}[10m])) > 10
          and sum(increase(http_requests_total{status=~"5.."}[10m])) > 0.01 * sum(increase(http_requests_total[10m]))
        labels: { severity: urgent }
        annotations: { summary: More than 1 % of requests fail with a server error }
      - alert: LoginProviderFault
        expr: time() - max by (utility, setting) (login_provider_fault_timestamp_seconds) < 3600
        labels: { severity: urgent }
        annotations: { summary: Staff login fails because of the setting that the label names }
      - alert: AnswersSlow
        expr: histogram_quantile(0.95, sum by (le) (rate(http_seconds_bucket[10m]))) > 1
        for: 10m
        labels: { severity: soon }
        annotations: { summary: The 95th percentile response time is above one second }

  - name: files
    rules:
      - alert: ScannerSilent
        expr: virus_scanner_answers == 0
        for: 10m
        labels: { severity: urgent }
        annotations: { summary: The virus scanner is not responding and new files stay in quarantine }
      - alert: VirusSignaturesOld
        expr: time() - (virus_signatures_timestamp_seconds > 0) > 7 * 86400
        for: 10m
        labels: { severity: soon }
        annotations: { summary: The virus signatures are more than a week old }
      - alert: FilesWait
        expr: max(documents_in_quarantine) > 50 or max(letters_waiting) > 20
        for: 15m
        labels: { severity: soon }
        annotations: { summary: File inspection or letter rendering has a backlog }
      - alert: ArchiveBehind
        expr: max by (state) (archive_handover_oldest_seconds) > 24 * 3600
        for: 15m
        labels: { severity: soon }
        annotations: { summary: Journal entries have waited more than a day for the archive }
      - alert: ObjectStoreFails
        expr: >-
          sum by (reason) (increase(object_store_failures_total{reason!="unavailable"}[15m])) > 0
          or sum by (reason) (increase(object_store_failures_total[15m])) > 5
        labels: { severity: urgent }
        annotations: { summary: "The file store (OBJECT_STORE) rejects our key, is full or is down" }
      - alert: StoredFileFaulty
        expr: max by (fault) (documents_store_faults{fault=~"missing|damaged"}) > 0
        labels: { severity: urgent }
        annotations: { summary: A document's file is missing or damaged }
      - alert: BackupMissing
        expr: time() - max(last_backup_timestamp_seconds) > 26 * 3600
        for: 10m
        labels: { severity: urgent }
        annotations: { summary: The last backup is more than 26 hours old }
