# Prometheus alerts for pogod. Each says what is wrong, and "next" names the first command to run.
# Scrape every node, with job_name: pogod. docs/reference/metrics.md lists the metrics, and
# pogod.test.yml fires each rule.
groups:
  - name: pogod
    rules:
      - alert: PogodDown
        expr: up{job="pogod"} == 0
        for: 2m
        labels: { severity: critical }
        annotations:
          summary: "The node at {{ $labels.instance }} does not answer"
          next: "journalctl -u pogod; \"pogod doctor\" on its machine says why it ended"
      - alert: PogodNotReady
        expr: pogod_ready == 0
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "The node at {{ $labels.instance }} takes no pushes, or its PHP is not up"
          next: "pogod doctor"
      - alert: PogodNoLeader
        expr: sum(pogod_raft_is_leader) == 0
        for: 30s
        labels: { severity: critical }
        annotations:
          summary: "There is no leader: no job is pushed or run"
          next: "pogod doctor"
      - alert: PogodMemberDown
        expr: max by (member) (pogod_member_up) == 0
        for: 2m
        labels: { severity: warning }
        annotations:
          summary: "Member {{ $labels.member }} is down: one more, and the cluster may stop"
          next: "pogod cluster members"
      - alert: PogodStatesDiffer
        expr: max(pogod_cluster_states_differing) > 0
        for: 5m
        labels: { severity: critical }
        annotations:
          summary: "The states of the nodes differ, and no repair has ended that"
          next: "pogod cluster compare"
      - alert: PogodDataFileKept
        expr: pogod_data_files_kept > 0
        labels: { severity: warning }
        annotations:
          summary: "The node at {{ $labels.instance }} has replaced a data file that may have jobs which the others lack"
          next: "pogod doctor"
      - alert: PogodWorkerStalled
        expr: pogod_worker_stalled == 1
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "Worker {{ $labels.worker }} at {{ $labels.instance }} does nothing"
          next: "pogod php status"
      - alert: PogodDaemonFailing
        expr: pogod_daemon_failing == 1
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "Daemon {{ $labels.daemon }} at {{ $labels.instance }} keeps crashing"
          next: "pogod status"
      - alert: PogodQueueUnserved
        expr: max by (queue) (pogod_cluster_queue_unserved) == 1
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "No worker takes the jobs of {{ $labels.queue }}"
          next: "pogod doctor"
      - alert: PogodQueueWaits
        expr: time() - max by (queue) (pogod_cluster_queue_waiting_since_timestamp_seconds) > 900
          unless on (queue) max by (queue) (pogod_cluster_queue_paused) == 1
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "The next job of {{ $labels.queue }} has waited for {{ $value | humanizeDuration }}"
          next: "pogod status"
      - alert: PogodJobsFail
        expr: max by (queue) (increase(pogod_cluster_queue_failed_total[10m])) > 10
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: "{{ $value | humanize }} jobs of {{ $labels.queue }} failed within ten minutes"
          next: "pogod queue failed {{ $labels.queue }}"
      - alert: PogodPagesFail
        expr: sum(increase(pogod_web_failures_total[5m])) >= 10
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: "{{ $value | humanize }} pages failed within five minutes"
          next: "pogod pages"
      - alert: PogodPushesRefused
        expr: max by (queue, reason) (increase(pogod_cluster_queue_dropped_total[10m])) > 0
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: "Pushes to {{ $labels.queue }} are refused: {{ $labels.reason }}"
          next: "pogod queue show {{ $labels.queue }}"
      - alert: PogodDiskFailed
        expr: pogod_disk_failed == 1
        for: 10s
        labels: { severity: critical }
        annotations:
          summary: "The disk of the node at {{ $labels.instance }} refused a write"
          next: "pogod doctor"
      - alert: PogodDiskLow
        expr: pogod_disk_low_space == 1
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "The disk of the node at {{ $labels.instance }} is nearly full: while it leads, pushes are refused"
          next: "make room; pogod doctor"
      - alert: PogodDiskSlow
        expr: pogod_disk_slow == 1
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "Syncs of the log take 100 ms or more at {{ $labels.instance }}"
          next: "pogod doctor"
      - alert: PogodCertificateEnds
        # Two weeks before it expires, but only in the last sixth of its life: one day for a certificate of six.
        expr: >
          min by (of, instance) (pogod_tls_certificate_expiry_timestamp_seconds) - time() < 14 * 86400
          unless min by (of, instance) (pogod_tls_certificate_expiry_timestamp_seconds) - time()
          >= min by (of, instance) (pogod_tls_certificate_lifetime_seconds) / 6
        for: 1h
        labels: { severity: warning }
        annotations:
          summary:
            "The certificate of {{ $labels.of }} at {{ $labels.instance }} expires in {{ $value | humanizeDuration }}"
          next: "put a new one into its files; for a domain, pogod status says why it was not renewed"
      - alert: PogodDomainWithoutCertificate
        expr: pogod_domains_without_certificate > 0
        for: 15m
        labels: { severity: critical }
        annotations:
          summary: "{{ $value }} domains have no certificate at {{ $labels.instance }}"
          next: "pogod status"
      - alert: PogodClockOff
        expr: max by (member) (abs(pogod_clock_offset_seconds)) > 1
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "The clock of {{ $labels.member }} is {{ $value | humanizeDuration }} off"
          next: "pogod cluster clock"
      - alert: PogodScheduleUncomputable
        expr: pogod_schedules_uncomputable > 0
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: "A schedule does not fire while the node at {{ $labels.instance }} leads"
          next: "pogod doctor"
      - alert: PogodScheduledTasksTroubled
        expr: max by (schedule) (pogod_cluster_schedule_troubled_tasks) > 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "{{ $value }} scheduled tasks of {{ $labels.schedule }} fail, or are overdue"
          next: "pogod cron tasks"
      - alert: PogodBackupOverdue
        expr: max(pogod_cluster_backup_overdue) == 1
        for: 5m
        labels: { severity: critical }
        annotations:
          summary: "The last good backup is older than [notices] backup_age"
          next: "pogod doctor"
      - alert: PogodQueuesDiffer
        expr: pogod_definitions_differ == 1
        for: 1h
        labels: { severity: warning }
        annotations:
          summary: "The queues differ from the file of the node at {{ $labels.instance }}"
          next: "pogod doctor"
