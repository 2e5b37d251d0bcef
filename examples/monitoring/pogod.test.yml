# promtool test rules pogod.test.yml: a bad day, on which every rule fires.
rule_files: [pogod.rules.yml]
evaluation_interval: 1m
tests:
  - interval: 1m
    input_series:
      - { series: 'up{job="pogod", instance="node1:8082"}', values: '0x2000' }
      - { series: 'pogod_ready{job="pogod", instance="node1:8082"}', values: '0x2000' }
      - { series: 'pogod_raft_is_leader{job="pogod", instance="node1:8082"}', values: '0x2000' }
      - { series: 'pogod_member_up{job="pogod", instance="node1:8082", member="b"}', values: '0x2000' }
      - { series: 'pogod_cluster_states_differing{job="pogod", instance="node1:8082"}', values: '1x2000' }
      - { series: 'pogod_data_files_kept{job="pogod", instance="node1:8082"}', values: '1x2000' }
      - { series: 'pogod_worker_stalled{job="pogod", instance="node1:8082", worker="mail"}', values: '1x2000' }
      - { series: 'pogod_cluster_queue_unserved{job="pogod", instance="node1:8082", queue="mail"}', values: '1x2000' }
      - series: 'pogod_cluster_queue_waiting_since_timestamp_seconds{job="pogod", instance="node1:8082", queue="mail"}'
        values: '0x2000'
      - series:
          'pogod_cluster_queue_waiting_since_timestamp_seconds{job="pogod", instance="node1:8082", queue="paused"}'
        values: '0x2000'
      - { series: 'pogod_cluster_queue_paused{job="pogod", instance="node1:8082", queue="mail"}', values: '0x2000' }
      - { series: 'pogod_cluster_queue_paused{job="pogod", instance="node1:8082", queue="paused"}', values: '1x2000' }
      - series: 'pogod_cluster_queue_failed_total{job="pogod", instance="node1:8082", queue="mail"}'
        values: '0+10x2000'
      - series: 'pogod_cluster_queue_failed_total{job="pogod", instance="node1:8082", queue="paused"}'
        values: '7x2000'
      - series: 'pogod_cluster_queue_dropped_total{job="pogod", instance="node1:8082", queue="mail", reason="full"}'
        values: '0+1x2000'
      - { series: 'pogod_web_failures_total{job="pogod", instance="node1:8082"}', values: '0+10x2000' }
      - { series: 'pogod_cluster_backup_overdue{job="pogod", instance="node1:8082"}', values: '1x2000' }
      - { series: 'pogod_daemon_failing{job="pogod", instance="node1:8082", daemon="ssr"}', values: '1x2000' }
      - series: 'pogod_cluster_schedule_troubled_tasks{job="pogod", instance="node1:8082", schedule="laravel"}'
        values: '2x2000'
      - { series: 'pogod_disk_failed{job="pogod", instance="node1:8082"}', values: '1x2000' }
      - { series: 'pogod_disk_low_space{job="pogod", instance="node1:8082"}', values: '1x2000' }
      - { series: 'pogod_disk_slow{job="pogod", instance="node1:8082"}', values: '1x2000' }
      - series: 'pogod_tls_certificate_expiry_timestamp_seconds{job="pogod", instance="node1:8082", of="[web] tls"}'
        values: '1000000x2000'
      - series: 'pogod_tls_certificate_expiry_timestamp_seconds{job="pogod", instance="node1:8082", of="[admin] tls"}'
        values: '100000000x2000'
      - series: 'pogod_tls_certificate_expiry_timestamp_seconds{job="pogod", instance="node1:8082", of="fresh.test"}'
        values: '200000x2000'
      - series: 'pogod_tls_certificate_lifetime_seconds{job="pogod", instance="node1:8082", of="fresh.test"}'
        values: '518400x2000'
      - series: 'pogod_tls_certificate_expiry_timestamp_seconds{job="pogod", instance="node1:8082", of="late.test"}'
        values: '80000x2000'
      - series: 'pogod_tls_certificate_lifetime_seconds{job="pogod", instance="node1:8082", of="late.test"}'
        values: '518400x2000'
      - { series: 'pogod_domains_without_certificate{job="pogod", instance="node1:8082"}', values: '1x2000' }
      - { series: 'pogod_clock_offset_seconds{job="pogod", instance="node1:8082", member="b"}', values: '-3x2000' }
      - { series: 'pogod_definitions_differ{job="pogod", instance="node1:8082"}', values: '1x2000' }
      - { series: 'pogod_schedules_uncomputable{job="pogod", instance="node1:8082"}', values: '1x2000' }
    promql_expr_test:
      - expr: ALERTS{alertname="PogodDown", alertstate="firing"}
        eval_time: 3h
        exp_samples:
          - labels: 'ALERTS{alertname="PogodDown", alertstate="firing", severity="critical",
              job="pogod", instance="node1:8082"}'
            value: 1
      - expr: ALERTS{alertname="PogodNotReady", alertstate="firing"}
        eval_time: 3h
        exp_samples:
          - labels: 'ALERTS{alertname="PogodNotReady", alertstate="firing", severity="critical",
              job="pogod", instance="node1:8082"}'
            value: 1
      - expr: ALERTS{alertname="PogodNoLeader", alertstate="firing"}
        eval_time: 3h
        exp_samples:
          - labels: 'ALERTS{alertname="PogodNoLeader", alertstate="firing", severity="critical"}'
            value: 1
      - expr: ALERTS{alertname="PogodMemberDown", alertstate="firing"}
        eval_time: 3h
        exp_samples:
          - labels: 'ALERTS{alertname="PogodMemberDown", alertstate="firing", severity="warning", member="b"}'
            value: 1
      - expr: ALERTS{alertname="PogodStatesDiffer", alertstate="firing"}
        eval_time: 3h
        exp_samples:
          - labels: 'ALERTS{alertname="PogodStatesDiffer", alertstate="firing", severity="critical"}'
            value: 1
      - expr: ALERTS{alertname="PogodDataFileKept", alertstate="firing"}
        eval_time: 3h
        exp_samples:
          - labels: 'ALERTS{alertname="PogodDataFileKept", alertstate="firing", severity="warning",
              job="pogod", instance="node1:8082"}'
            value: 1
      - expr: ALERTS{alertname="PogodWorkerStalled", alertstate="firing"}
        eval_time: 3h
        exp_samples:
          - labels: 'ALERTS{alertname="PogodWorkerStalled", alertstate="firing", severity="critical",
              job="pogod", instance="node1:8082", worker="mail"}'
            value: 1
      - expr: ALERTS{alertname="PogodDaemonFailing", alertstate="firing"}
        eval_time: 3h
        exp_samples:
          - labels: 'ALERTS{alertname="PogodDaemonFailing", alertstate="firing", severity="warning",
              job="pogod", instance="node1:8082", daemon="ssr"}'
            value: 1
      - expr: ALERTS{alertname="PogodQueueUnserved", alertstate="firing"}
        eval_time: 3h
        exp_samples:
          - labels: 'ALERTS{alertname="PogodQueueUnserved", alertstate="firing", severity="critical", queue="mail"}'
            value: 1
      - expr: ALERTS{alertname="PogodQueueWaits", alertstate="firing"}
        eval_time: 3h
        exp_samples:
          - labels: 'ALERTS{alertname="PogodQueueWaits", alertstate="firing", severity="warning", queue="mail"}'
            value: 1
      - expr: ALERTS{alertname="PogodJobsFail", alertstate="firing"}
        eval_time: 3h
        exp_samples:
          - labels: 'ALERTS{alertname="PogodJobsFail", alertstate="firing", severity="warning", queue="mail"}'
            value: 1
      - expr: ALERTS{alertname="PogodPagesFail", alertstate="firing"}
        eval_time: 3h
        exp_samples:
          - labels: 'ALERTS{alertname="PogodPagesFail", alertstate="firing", severity="warning"}'
            value: 1
      - expr: ALERTS{alertname="PogodPushesRefused", alertstate="firing"}
        eval_time: 3h
        exp_samples:
          - labels: 'ALERTS{alertname="PogodPushesRefused", alertstate="firing", severity="warning",
              queue="mail", reason="full"}'
            value: 1
      - expr: ALERTS{alertname="PogodDiskFailed", alertstate="firing"}
        eval_time: 3h
        exp_samples:
          - labels: 'ALERTS{alertname="PogodDiskFailed", alertstate="firing", severity="critical",
              job="pogod", instance="node1:8082"}'
            value: 1
      - expr: ALERTS{alertname="PogodDiskLow", alertstate="firing"}
        eval_time: 3h
        exp_samples:
          - labels: 'ALERTS{alertname="PogodDiskLow", alertstate="firing", severity="critical",
              job="pogod", instance="node1:8082"}'
            value: 1
      - expr: ALERTS{alertname="PogodDiskSlow", alertstate="firing"}
        eval_time: 3h
        exp_samples:
          - labels: 'ALERTS{alertname="PogodDiskSlow", alertstate="firing", severity="warning",
              job="pogod", instance="node1:8082"}'
            value: 1
      - expr: ALERTS{alertname="PogodCertificateEnds", alertstate="firing"}
        eval_time: 3h
        exp_samples:
          - labels: 'ALERTS{alertname="PogodCertificateEnds", alertstate="firing", severity="warning",
              of="[web] tls", instance="node1:8082"}'
            value: 1
          - labels: 'ALERTS{alertname="PogodCertificateEnds", alertstate="firing", severity="warning",
              of="late.test", instance="node1:8082"}'
            value: 1
      - expr: ALERTS{alertname="PogodDomainWithoutCertificate", alertstate="firing"}
        eval_time: 3h
        exp_samples:
          - labels: 'ALERTS{alertname="PogodDomainWithoutCertificate", alertstate="firing", severity="critical",
              job="pogod", instance="node1:8082"}'
            value: 1
      - expr: ALERTS{alertname="PogodClockOff", alertstate="firing"}
        eval_time: 3h
        exp_samples:
          - labels: 'ALERTS{alertname="PogodClockOff", alertstate="firing", severity="warning", member="b"}'
            value: 1
      - expr: ALERTS{alertname="PogodScheduleUncomputable", alertstate="firing"}
        eval_time: 3h
        exp_samples:
          - labels: 'ALERTS{alertname="PogodScheduleUncomputable", alertstate="firing", severity="warning",
              job="pogod", instance="node1:8082"}'
            value: 1
      - expr: ALERTS{alertname="PogodScheduledTasksTroubled", alertstate="firing"}
        eval_time: 3h
        exp_samples:
          - labels: 'ALERTS{alertname="PogodScheduledTasksTroubled", alertstate="firing", severity="warning",
              schedule="laravel"}'
            value: 1
      - expr: ALERTS{alertname="PogodBackupOverdue", alertstate="firing"}
        eval_time: 3h
        exp_samples:
          - labels: 'ALERTS{alertname="PogodBackupOverdue", alertstate="firing", severity="critical"}'
            value: 1
      - expr: ALERTS{alertname="PogodQueuesDiffer", alertstate="firing"}
        eval_time: 3h
        exp_samples:
          - labels: 'ALERTS{alertname="PogodQueuesDiffer", alertstate="firing", severity="warning",
              job="pogod", instance="node1:8082"}'
            value: 1
