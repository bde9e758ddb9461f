# promtool test rules conf/prometheus/alerts-test.yml
# Each test lists all alerts that fire, so the series that it does not list must stay quiet. Samples are a minute apart.
rule_files: [alerts.yml]
tests:
  - name: repeated downing fires, a single one does not
    interval: 1m
    input_series:
      - {series: 'troupe_events_total{what="member-downed",job="loop"}', values: _x20 1x2 2x2 3x5}
      - {series: 'troupe_events_total{what="member-downed",job="crash"}', values: 4x20 5x10}
    promql_expr_test:
      - expr: count by (alertname, job) (ALERTS{alertstate="firing"})
        eval_time: 30m
        exp_samples:
          - {labels: '{alertname="TroupeRepeatedDowning",job="loop"}', value: 1}

  - name: a lost quorum fires, a short election and an unused group do not
    interval: 1m
    input_series:
      - {series: 'troupe_group_missing_voters{group="lost"}', values: 0 2x5}
      - {series: 'troupe_leading{group="lost"}', values: 1 0x5}
      - {series: 'troupe_group_last_index{group="lost"}', values: 9x6}
      - {series: 'troupe_group_missing_voters{group="fine"}', values: 0x6}
      - {series: 'troupe_leading{group="fine",instance="a"}', values: 1 1 0x4}
      - {series: 'troupe_leading{group="fine",instance="b"}', values: 0 0 0 0 1 1}
      - {series: 'troupe_group_last_index{group="fine"}', values: 9x6}
      - {series: 'troupe_leading{group="unused"}', values: 0x6}
      - {series: 'troupe_group_last_index{group="unused"}', values: 0x6}
    promql_expr_test:
      - expr: count by (alertname, group) (ALERTS{alertstate="firing"})
        eval_time: 3m
        exp_samples:
          - {labels: '{alertname="TroupeGroupHasNoQuorum",group="lost"}', value: 1}
          - {labels: '{alertname="TroupeGroupHasNoLeader",group="lost"}', value: 1}

  - name: a degraded group fires, a single node and a healthy group do not
    interval: 1m
    input_series:
      - {series: 'troupe_group_quorum_margin{group="degraded"}', values: 0x20}
      - {series: 'troupe_group_follower_lag{group="degraded",follower="b"}', values: 5000x20}
      - {series: 'troupe_generation{group="degraded"}', values: 1+1x20}
      - {series: 'troupe_group_quorum_margin{group="single"}', values: 0x20}
      - {series: 'troupe_group_quorum_margin{group="fine"}', values: 1x20}
      - {series: 'troupe_group_follower_lag{group="fine",follower="b"}', values: 0x12 5000x3 0x4}
      - {series: 'troupe_generation{group="fine"}', values: 70x10 71x10}
    promql_expr_test:
      - expr: count by (alertname, group) (ALERTS{alertstate="firing"})
        eval_time: 16m
        exp_samples:
          - {labels: '{alertname="TroupeGroupToleratesNoFailure",group="degraded"}', value: 1}
          - {labels: '{alertname="TroupeFollowerLags",group="degraded"}', value: 1}
          - {labels: '{alertname="TroupeFrequentElections",group="degraded"}', value: 1}

  - name: disks, outboxes and circuit breakers fire only on the troubled node
    interval: 1m
    input_series:
      - {series: 'troupe_journal_disk_full{instance="bad"}', values: 1x20}
      - {series: 'troupe_journal_failed{instance="bad"}', values: 1x20}
      - {series: 'troupe_journal_commits_total{instance="bad"}', values: 0+60x20}
      - {series: 'troupe_journal_commit_seconds_total{instance="bad"}', values: 0+30x20}
      - {series: 'troupe_outbox_blocked{instance="bad"}', values: 1x20}
      - {series: 'troupe_outbox_lag_seconds{instance="bad",outbox="mail"}', values: 0+60x20}
      - {series: 'troupe_view_lag_seconds{instance="bad",view="sales"}', values: 0+60x20}
      - {series: 'troupe_view_lag_seconds{instance="fine",view="sales"}', values: 2x20}
      - {series: 'troupe_circuit_open{instance="bad"}', values: 1x20}
      - {series: 'troupe_journal_disk_full{instance="fine"}', values: 0x20}
      - {series: 'troupe_journal_failed{instance="fine"}', values: 0x20}
      - {series: 'troupe_journal_commits_total{instance="fine"}', values: 0+6000x20}
      - {series: 'troupe_journal_commit_seconds_total{instance="fine"}', values: 0+30x20}
      - {series: 'troupe_outbox_blocked{instance="fine"}', values: 0x20}
      - {series: 'troupe_circuit_open{instance="fine"}', values: 0x13 1x6}
    promql_expr_test:
      - expr: count by (alertname, instance) (ALERTS{alertstate="firing"})
        eval_time: 16m
        exp_samples:
          - {labels: '{alertname="TroupeJournalDiskFull",instance="bad"}', value: 1}
          - {labels: '{alertname="TroupeJournalFailed",instance="bad"}', value: 1}
          - {labels: '{alertname="TroupeJournalSlow",instance="bad"}', value: 1}
          - {labels: '{alertname="TroupeOutboxBlocked",instance="bad"}', value: 1}
          - {labels: '{alertname="TroupeConsumerLags",instance="bad"}', value: 2}
          - {labels: '{alertname="TroupeCircuitOpen",instance="bad"}', value: 1}

  - name: hints that keep waiting fire also if they move to another node, those of a restart do not
    interval: 1m
    input_series:
      - {series: 'troupe_store_hints_waiting{instance="a",target="gone"}', values: 9x9 0x10}
      - {series: 'troupe_store_hints_waiting{instance="b",target="gone"}', values: 0x9 9x10}
      - {series: 'troupe_store_hints_waiting{instance="a",target="restarted"}', values: 0x12 9x7}
    promql_expr_test:
      - expr: count by (alertname, target) (ALERTS{alertstate="firing"})
        eval_time: 18m
        exp_samples:
          - {labels: '{alertname="TroupeStoreHintsWait",target="gone"}', value: 1}

  - name: dead letters of each kind and lasting failures fire, a short outage does not
    interval: 1m
    input_series:
      - {series: 'troupe_dead_letters{kind="job",name="bad"}', values: 1x20}
      - {series: 'troupe_dead_letters{kind="saga",name="bad"}', values: 1x20}
      - {series: 'troupe_dead_letters{kind="outbox",name="bad"}', values: 1x20}
      - {series: 'troupe_dead_letters{kind="view",name="bad"}', values: 1x20}
      - {series: 'troupe_dead_letters{kind="job",name="fine"}', values: 0x20}
      - {series: 'troupe_failed_attempts_total{kind="view",name="bad"}', values: 1+1x20}
      - {series: 'troupe_failed_attempts_total{kind="view",name="fine"}', values: 1+1x5 6x14}
    promql_expr_test:
      - expr: count by (alertname, kind, name) (ALERTS{alertstate="firing"})
        eval_time: 18m
        exp_samples:
          - {labels: '{alertname="TroupeDeadLetters",kind="job",name="bad"}', value: 1}
          - {labels: '{alertname="TroupeDeadLetters",kind="saga",name="bad"}', value: 1}
          - {labels: '{alertname="TroupeDeadLetters",kind="outbox",name="bad"}', value: 1}
          - {labels: '{alertname="TroupeDeadLetters",kind="view",name="bad"}', value: 1}
          - {labels: '{alertname="TroupeWorkKeepsFailing",kind="view",name="bad"}', value: 1}

  - name: waiting work fires once, also after its leader has changed or its worker is gone
    interval: 1m
    input_series:
      - {series: 'troupe_queue_lag_seconds{job="bad",instance="n1"}', values: 0+60x20 stale}
      - {series: 'troupe_queue_lag_seconds{job="bad",instance="n2"}', values: _x20 1200+60x5}
      - {series: 'troupe_queue_lag_seconds{job="fine"}', values: 30x25}
      - {series: 'troupe_consumer_lag_seconds{job="bad"}', values: 0+60x25}
      - {series: 'troupe_consumer_lag_seconds{job="fine"}', values: 10x25}
      - {series: 'troupe_dead_letters{job="bad",kind="view"}', values: 1x20 stale}
      - {series: 'troupe_consumer_dead_letters{job="bad",kind="view",consumer="sales_1"}', values: 1x25}
    promql_expr_test:
      - expr: count by (alertname, job) (ALERTS{alertstate="firing"})
        eval_time: 23m
        exp_samples:
          - {labels: '{alertname="TroupeJobsWait",job="bad"}', value: 1}
          - {labels: '{alertname="TroupeEventsWait",job="bad"}', value: 1}
          - {labels: '{alertname="TroupeDeadLetters",job="bad"}', value: 1}

  - name: an old backup, little space and lasting problems fire, a deploy and no backups do not
    interval: 1m
    input_series:
      - {series: 'troupe_backup_age_seconds{job="bad"}', values: 0+60x60}
      - {series: 'troupe_backup_age_seconds{job="fine"}', values: 8x60}
      - {series: 'troupe_journal_free_bytes{job="bad"}', values: 300000000x60}
      - {series: 'troupe_journal_free_bytes{job="fine"}', values: 30000000000x60}
      - {series: 'troupe_journal_problems{job="bad",kind="backup"}', values: 0x50 1x10}
      - {series: 'troupe_journal_problems{job="bad",kind="replica"}', values: 0x10 1x50}
      - {series: 'troupe_journal_problems{job="fine",kind="replica"}', values: 0x40 1x20}
      - {series: 'troupe_events_total{job="bad",what="member-downed"}', values: 0x50 1x4 2x5}
    promql_expr_test:
      - expr: count by (alertname, job) (ALERTS{alertstate="firing"})
        eval_time: 60m
        exp_samples:
          - {labels: '{alertname="TroupeBackupIsOld",job="bad"}', value: 1}
          - {labels: '{alertname="TroupeJournalSpaceIsLow",job="bad"}', value: 1}
          - {labels: '{alertname="TroupeJournalHasProblems",job="bad"}', value: 2}
          - {labels: '{alertname="TroupeRepeatedDowning",job="bad"}', value: 1}

  - name: a feature level that is held back for a week fires
    interval: 1m
    input_series:
      - {series: 'troupe_group_feature_level{job="bad"}', values: 4x10100}
      - {series: 'troupe_group_feature_level{job="fine"}', values: 4x5000 5x5100}
    promql_expr_test:
      - expr: count by (alertname, job) (ALERTS{alertstate="firing"})
        eval_time: 7d10m
        exp_samples:
          - {labels: '{alertname="TroupeFeatureLevelIsHeldBack",job="bad"}', value: 1}

  - name: sagas that wait for their code fire, those of a short deploy do not
    interval: 1m
    input_series:
      - {series: 'troupe_sagas_stranded{definition="rolled-back",version="2"}', values: 3x20}
      - {series: 'troupe_sagas_without_node{definition="removed",version="1"}', values: 3x20}
      - {series: 'troupe_sagas_stranded{definition="deployed",version="2"}', values: 3x10 0x10}
    promql_expr_test:
      - expr: count by (alertname, definition) (ALERTS{alertstate="firing"})
        eval_time: 18m
        exp_samples:
          - {labels: '{alertname="TroupeSagasStranded",definition="rolled-back"}', value: 1}
          - {labels: '{alertname="TroupeSagasStranded",definition="removed"}', value: 1}

  - name: the first and a later parked saga fire, an old one and other events do not
    interval: 1m
    input_series:
      - {series: 'troupe_events_total{what="saga-parked",instance="first"}', values: _x80 1x20}
      - {series: 'troupe_events_total{what="saga-parked",instance="later"}', values: 1x80 2x20}
      - {series: 'troupe_events_total{what="saga-parked",instance="old"}', values: 1x100}
      - {series: 'troupe_events_total{what="saga-started",instance="old"}', values: 1+1x100}
    promql_expr_test:
      - expr: count by (alertname, instance) (ALERTS{alertstate="firing"})
        eval_time: 90m
        exp_samples:
          - {labels: '{alertname="TroupeEventNeedsAttention",instance="first"}', value: 1}
          - {labels: '{alertname="TroupeEventNeedsAttention",instance="later"}', value: 1}
  - interval: 1m
    input_series:
      - {series: 'troupe_events_total{what="saga-parked",instance="restarted"}', values: 1x70 stale 0x9 1x20}
      - {series: 'troupe_events_total{what="saga-parked",instance="new"}', values: _x80 0x20}
      - {series: 'troupe_certificate_remaining_seconds{instance="expiring"}', values: 600000-60x100}
      - {series: 'troupe_certificate_remaining_seconds{instance="renewed"}', values: 600000x50 7000000x50}
    promql_expr_test:
      - expr: count by (alertname, instance) (ALERTS{alertstate="firing"})
        eval_time: 90m
        exp_samples:
          - {labels: '{alertname="TroupeEventNeedsAttention",instance="restarted"}', value: 1}
          - {labels: '{alertname="TroupeCertificateExpires",instance="expiring"}', value: 1}
