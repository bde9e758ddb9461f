# Alert rules for Troupe. alerts-test.yml tests them.
# If you change these rules, run: promtool test rules conf/prometheus/alerts-test.yml
groups:
  - name: troupe
    rules:
      - alert: TroupeGroupHasNoQuorum
        expr: max by (job, group) (troupe_group_missing_voters) > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "Group {{ $labels.group }} has no quorum. The log of a running voter names the missing nodes."
      - alert: TroupeGroupHasNoLeader
        # A group with an empty log has not been created yet.
        expr: max by (job, group) (troupe_leading) == 0 and max by (job, group) (troupe_group_last_index) > 0
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "No node leads group {{ $labels.group }}, so it accepts no writes."
      - alert: TroupeGroupToleratesNoFailure
        # A group without followers is a single node by design.
        expr: troupe_group_quorum_margin == 0 and on (job, instance, group) troupe_group_follower_lag >= 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "One more failure stops group {{ $labels.group }}. The log of {{ $labels.instance }} names the unreachable voters."
      - alert: TroupeFollowerLags
        expr: troupe_group_follower_lag > 1000
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.follower }} is behind in group {{ $labels.group }}. Check its disk and network."
      - alert: TroupeFrequentElections
        expr: max by (job, group) (troupe_generation) - max by (job, group) (troupe_generation offset 15m) > 5
        labels: {severity: warning}
        annotations:
          summary: "Group {{ $labels.group }} keeps changing its leader. Check GC pauses, disks and the network."
      - alert: TroupeRepeatedDowning
        # The survivors count, because a node's own counters are lost when it exits.
        expr: max by (job) (increase(troupe_events_total{what=~"member-downed"}[30m])) >= 2
        labels: {severity: warning}
        annotations:
          summary: "Members keep being downed. The log lines that start with Downing name the nodes and links."
      - alert: TroupeJournalDiskFull
        expr: troupe_journal_disk_full == 1
        labels: {severity: critical}
        annotations:
          summary: "The disk of {{ $labels.plugin }} on {{ $labels.instance }} is full. Free some space."
      - alert: TroupeJournalSpaceIsLow
        # Writes are rejected before the disk is full.
        expr: troupe_journal_free_bytes < 1024 * 1024 * 1024
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The journal's disk on {{ $labels.instance }} has less than 1 GiB free. Enlarge it."
      - alert: TroupeJournalHasProblems
        # A deploy takes each node away in turn, so only a missing replica gets more time.
        expr: >-
          max by (job, kind) (troupe_journal_problems{kind!="replica"}) > 0
          or min_over_time((max by (job, kind) (troupe_journal_problems{kind="replica"}))[25m:1m]) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The journal has a problem of the kind {{ $labels.kind }}. 'troupe journal status' names the remedy."
      - alert: TroupeBackupIsOld
        expr: min by (job) (troupe_backup_age_seconds >= 0) > 300
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "The newest point of the backup is over 5 minutes old. See 'troupe journal status'."
      - alert: TroupeFeatureLevelIsHeldBack
        expr: min by (job) (troupe_group_feature_level) < 5
        for: 7d
        labels: {severity: warning}
        annotations:
          summary: "An upgrade is not complete after a week. Upgrade all voters, and remove max-feature-level."
      - alert: TroupeJournalFailed
        expr: troupe_journal_failed == 1
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.plugin }} on {{ $labels.instance }} has failed. Fix the logged cause and restart the node."
      - alert: TroupeJournalSlow
        expr: rate(troupe_journal_commit_seconds_total[5m]) / rate(troupe_journal_commits_total[5m]) > 0.1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.plugin }} on {{ $labels.instance }} writes slowly. Check its disk."
      - alert: TroupeStoreHintsWait
        # Hints move to another node in a deploy, so this sums over the nodes.
        expr: sum by (job, target) (troupe_store_hints_waiting) > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "The store's replica {{ $labels.target }} has lacked writes for 15 minutes. Start it. If it is gone, start a node with the same name and empty folders."
      - alert: TroupeOutboxBlocked
        expr: troupe_outbox_blocked > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "Outbox {{ $labels.outbox }} has dead letters. Redrive or drop them."
      - alert: TroupeConsumerLags
        expr: troupe_outbox_lag_seconds > 300 or troupe_view_lag_seconds > 300
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The outbox or view {{ $labels.outbox }}{{ $labels.view }} lags by more than 5 minutes. See its status and the log."
      - alert: TroupeEventsWait
        # The journal reports this, so it also fires if no node runs the consumer.
        expr: max by (job, kind, name, consumer) (troupe_consumer_lag_seconds > 900)
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "Events have waited 15 minutes for the {{ $labels.kind }} {{ $labels.name }}. Check that it runs. If it was removed on purpose, run 'troupe journal evict-consumer {{ $labels.consumer }}'."
      - alert: TroupeJobsWait
        expr: max by (job, queue) (troupe_queue_lag_seconds > 900)
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "Jobs of the queue {{ $labels.queue }} have been due for 15 minutes. Start or add workers, or discard the jobs."
      - alert: TroupeDeadLetters
        expr: max by (job, kind, name) (troupe_dead_letters > 0 or troupe_consumer_dead_letters > 0)
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The {{ $labels.kind }} {{ $labels.name }} has dead letters. Fix the cause, then retry or drop them."
      - alert: TroupeSagasStranded
        expr: >-
          sum by (job, definition, version) (troupe_sagas_stranded > 0)
          or max by (job, definition, version) (troupe_sagas_without_node > 0)
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "Sagas {{ $labels.definition }} of version {{ $labels.version }} wait for their code. Deploy a build that has it."
      - alert: TroupeWorkKeepsFailing
        expr: sum by (job, kind, name) (increase(troupe_failed_attempts_total[3m])) > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "Attempts of the {{ $labels.kind }} {{ $labels.name }} keep failing. The log has their stack traces."
      - alert: TroupeCircuitOpen
        expr: troupe_circuit_open == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} rejects calls to {{ $labels.dependency }}. Check that service."
      - alert: TroupeCertificateExpires
        expr: troupe_certificate_remaining_seconds < 7 * 86400
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The TLS certificate of {{ $labels.instance }} expires within 7 days. Check its renewal and the node's log."
      - alert: TroupeEventNeedsAttention
        # increase() cannot see an event before the first scrape.
        expr: >-
          increase(troupe_events_total{what=~"saga-parked|saga-version-refused|replica-damaged|replica-diverged|state-unreadable|state-unstorable|outbox-cut-off|volumes-rolled-back|clock-refused|two-leaders-in-one-term|two-values-chosen"}[1h]) > 0
          or (troupe_events_total{what=~"saga-parked|saga-version-refused|replica-damaged|replica-diverged|state-unreadable|state-unstorable|outbox-cut-off|volumes-rolled-back|clock-refused|two-leaders-in-one-term|two-values-chosen"} > 0
          unless troupe_events_total offset 1h)
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} reported {{ $labels.what }}. Its log has the details and the remedy."
