# Alert rules for clusters of PeerLink routers. Each is a job of its own, with a name that begins with peerlink. A test checks that every metric named here is in a real scrape.
groups:
  - name: peerlink
    rules:
      - alert: PeerLinkRouterDown
        expr: up{job=~"peerlink.*"} == 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} is down"
          description: The cluster stays available while a majority of the voters runs. Purges wait for every router. Check the log and the supervisor of this router.

      - alert: PeerLinkNobodyLeads
        expr: sum by (job) (peerlink_raft_led or up{job=~"peerlink.*"} * 0) == 0
        for: 15s
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.job }}: no leader has a majority"
          description: Sends and reads wait. Check that a majority of the voters are up and can reach each other.

      # Listeners do not vote, so the number of routers that are up says little.
      - alert: PeerLinkNoSpareVoter
        expr: 2 * (sum by (job) (peerlink_raft_role{role=~"leader|follower|candidate"}) - 1) <= (max by (job) (peerlink_raft_members - peerlink_raft_listeners) > 2)
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.job }}: one more failed voter stops the cluster"
          description: Start or replace the missing voter before any other maintenance.

      - alert: PeerLinkNoListenerServes
        expr: max by (job) (peerlink_raft_listeners) > 0 unless on (job) (peerlink_serving == 1 and on (job, instance) peerlink_raft_role{role="listener"} == 1)
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.job }}: no listener serves clients"
          description: Clients that can reach only listeners are offline, and the voters carry all others. Check /readyz on each listener.

      # The leader writes an entry every second, even when idle. Heartbeats need no disk, so a leader stays although nothing commits.
      - alert: PeerLinkStandsStill
        expr: sum by (job) (rate(peerlink_applied_commands_total[3m])) == 0
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.job }}: nothing is committed although routers are up"
          description: Sends and reads wait. Check the disks. If a majority can write, restart the leader.

      # Heartbeats continue, so no other rule detects a disk that hangs without an error.
      - alert: PeerLinkRouterStandsStill
        expr: rate(peerlink_applied_commands_total[3m]) == 0 and on (job) sum by (job) (rate(peerlink_applied_commands_total[3m])) > 0
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has stopped applying entries"
          description: Its disk may be stalled, which leaves the cluster without redundancy. If so, stop this router.

      - alert: PeerLinkRestartsAgainAndAgain
        expr: changes(process_start_time_seconds{job=~"peerlink.*"}[30m]) > 3
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} keeps restarting"
          description: The last log line before each exit gives the reason.

      - alert: PeerLinkRefusesMessages
        expr: sum by (job) (rate(peerlink_outcomes_total{code="STORAGE_LOW"}[2m])) > 0
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.job }} refuses new messages because a router's disk is full"
          description: Free disk space outside data-dir on the router that PeerLinkDiskLow names, or stop that router.

      - alert: PeerLinkDiskLow
        expr: peerlink_disk_low == 1
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} has less free disk space than disk-free-min"
          description: Sends through this router fail with STORAGE_LOW, and all sends do while it leads. Recipients can still drain the backlog. Free or add disk space.

      - alert: PeerLinkNotReady
        expr: peerlink_ready == 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} is not ready"
          description: Its /readyz endpoint gives the reason.

      # The average also catches a router that is stale repeatedly, and ends sessions each time.
      - alert: PeerLinkNotServing
        expr: avg_over_time(peerlink_serving[2m]) < 0.8
        for: 3m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} does not serve clients, or only intermittently"
          description: It cannot reach a leader or keep up with it, so the other routers carry its sessions. Check its Raft port, disk and CPU.

      # The delay allows for the rolling restart that changes a setting.
      - alert: PeerLinkPoliciesDiffer
        expr: min by (job) (peerlink_policy_digest) != max by (job) (peerlink_policy_digest)
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.job }}: the routers differ in access.registration, access.issuers or limits"
          description: Each router applies its own settings, so clients can use the most permissive. Compare peerlink_policy_digest, correct the configuration and restart that router.

      - alert: PeerLinkFollowerLags
        expr: peerlink_raft_lag_entries > 1000
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} is {{ $value }} entries behind"
          description: Its clients see delays, and it would be slow to take over from a failed leader.

      - alert: PeerLinkLeaderUnstable
        expr: max by (job) (increase(peerlink_leader_changes_total[10m])) > 5
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.job }}: the leader changes frequently"
          description: Likely causes are a slow disk, a slow network or long GC pauses. See peerlink_fsync_seconds and jvm_gc_pause_seconds.

      - alert: PeerLinkDiskAlmostFull
        expr: peerlink_disk_free_bytes / peerlink_disk_total_bytes < 0.1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has less than a tenth of its disk left"
          description: Below disk-free-min a router refuses new messages (STORAGE_LOW), and with a full disk it stops. Besides messages, the Raft log takes up to raft.keep-bytes, or raft.catch-up-bytes while a follower catches up.

      - alert: PeerLinkCommitSlow
        expr: histogram_quantile(0.99, sum by (job, le) (rate(peerlink_commit_seconds_bucket[5m]))) > 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.job }}: p99 commit latency exceeds one second"
          description: Check peerlink_fsync_seconds and the CPU load of the routers.

      - alert: PeerLinkDiskSlow
        expr: peerlink_fsync_seconds{quantile="0.99"} > 0.5
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} syncs slowly"
          description: Each acknowledged message waits for the disks of a majority.

      - alert: PeerLinkNoCheckpoints
        # More than raft.checkpoint-entries, with room for one that is being made: raise it with that.
        expr: peerlink_raft_applied_index - peerlink_checkpoint_index > 25000
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} takes no checkpoints"
          description: The Raft log grows, and a restart must replay all of it. The router's log gives the reason.

      - alert: PeerLinkClockOff
        expr: abs(peerlink_clock_ahead_seconds) > 2
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }}: its clock is {{ $value | humanizeDuration }} off the majority's"
          description: Beyond 5 s, a leader uses the majority's time for timestamps. If most clocks are wrong, messages expire at wrong times.

      - alert: PeerLinkClusterClockAhead
        expr: peerlink_cluster_clock_ahead_seconds > 10
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }}: the cluster clock is {{ $value | humanizeDuration }} ahead of real time"
          description: Clocks were set back. The gap closes by 12 minutes per hour. Until then, timestamps are too late and durations take 25% longer.

      - alert: PeerLinkDescriptorsShort
        expr: process_files_open_files > 0.8 * process_files_max_files or increase(peerlink_connections_refused_total{reason="descriptors"}[5m]) > 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} is short of file descriptors"
          description: The router closes idle connections, and then refuses new ones. Raise ulimit -n, or find the client that leaks connections.

      - alert: PeerLinkCertificateEnds
        expr: peerlink_certificate_expiry_seconds < 14 * 86400
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }}: a certificate of the {{ $labels.port }} port expires in {{ $value | humanizeDuration }}"
          description: The log names the certificate, which can be an intermediate or the CA. Renew it (peerlink tls issue --replace); the router reloads it without a restart. After it expires, new connections fail and the router cannot start.

      - alert: PeerLinkCertificateEndsNow
        expr: peerlink_certificate_expiry_seconds < 2 * 86400
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }}: a certificate of the {{ $labels.port }} port expires in {{ $value | humanizeDuration }}"
          description: Renew it (peerlink tls issue --replace). A router with an expired certificate cannot start, so do not restart it first.

      # The file is looked at each second: an editor that is just writing it is no reason.
      - alert: PeerLinkOperatorsFileRefused
        expr: increase(peerlink_operators_file_refused_total[5m]) > 30
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} rejects its operators file"
          description: The previous operators stay in effect, including any removed from the file. A router started now would load no operators from it. See the log for the reason.

      - alert: PeerLinkSessionsStalled
        expr: peerlink_stalled_sessions > 50
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }}: many sessions are not reading pushed messages"
          description: Their messages wait in their inboxes; the router keeps a page of memory for each.

      # Every router reports the queues, so the rules take the maximum.
      - alert: PeerLinkQueueWaits
        expr: max by (job, queue) (peerlink_queue_oldest_ready_seconds) > 900
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.job }}: a job has waited {{ $value | humanizeDuration }} in the queue {{ $labels.queue }}"
          description: The queue is paused, or its workers are absent or too slow. The console's queue view shows which.

      - alert: PeerLinkDeadLetters
        expr: max by (job, queue) (peerlink_queue_jobs{state="dead"}) > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.job }}: the queue {{ $labels.queue }} has {{ $value }} dead letters"
          description: Read their reasons in the console, then retry or purge them. They count towards the queue's size limit.

      - alert: PeerLinkSchedulesLate
        expr: min by (job) (peerlink_schedule_overdue_seconds) > 60
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.job }}: scheduled messages are {{ $value | humanizeDuration }} late"
          description: More messages are due than the leader can release. Spread their due times, or reduce other load. After a restore with --hold, run "peerlink admin release".

      - alert: PeerLinkWebhookFails
        expr: max by (job, owner) (peerlink_webhook_failures) > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.job }}: the webhook of {{ $labels.owner }} fails"
          description: Its messages wait until they expire. The console's peers view shows the last error.

      - alert: PeerLinkNotificationsFail
        expr: max by (job, medium) (peerlink_notifications_failing) > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.job }}: notifications by {{ $labels.medium }} fail"
          description: Members who are away hear nothing until this ends. "peerlink doctor" names the service and the cause.

      - alert: PeerLinkWebhookRejects
        expr: max by (job, owner) (peerlink_webhook_rejections) >= 3
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.job }}: the webhook of {{ $labels.owner }} has rejected {{ $value }} posts in a row"
          description: Rejected messages fail, and other posts are dropped. Check the endpoint's validation and its limit on body size.

      - alert: PeerLinkWebhookPaused
        expr: max by (job, owner) (peerlink_webhook_paused) == 1 and max by (job, owner) (peerlink_webhook_backlog) > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.job }}: the webhook of {{ $labels.owner }} is paused and has a backlog"
          description: The endpoint responded with HTTP 410, or its token was revoked, so the owner must set the webhook again or remove it. After a restore with --hold, run "peerlink admin release".

      - alert: PeerLinkTrimmingLags
        expr: max by (job) (peerlink_sweep_lag_seconds) > 3600
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.job }}: history trimming is {{ $value | humanizeDuration }} behind"
          description: Messages stay longer than retention.history, and the disks fill. Reduce the load, or give the leader more CPU.

      - alert: PeerLinkRetentionUnset
        expr: peerlink_retentions_unset > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }}: a retention is missing from the configuration"
          description: Its recorded value stays in force, so nothing is deleted. "peerlink doctor" names the key and the value to set.

      - alert: PeerLinkPurgeStuck
        expr: min by (job) (peerlink_purge_pending_seconds) > 3600
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.job }}: erased content has not been purged after {{ $value | humanizeDuration }}"
          description: A purge needs every router, and free disk space on each. "peerlink admin erasure NAME" names the routers that it waits for.

      # The age is infinite until the first backup. Raise "for" if a backup takes longer than that.
      - alert: PeerLinkBackupOld
        expr: min by (job) (peerlink_backup_age_seconds / peerlink_backup_interval_seconds) > 1.25
        for: 1h
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.job }} has no recent backup"
          description: Check backups.dir and its free space. The log of a router with that setting gives the reason.

      - alert: PeerLinkBackupFails
        expr: increase(peerlink_backup_failures_total[30m]) > 1
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} fails to write scheduled backups"
          description: Its log gives the reason.

      - alert: PeerLinkBackupsOfAnotherHistory
        expr: max by (job) (peerlink_backup_foreign) > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.job }}: backups.dir has {{ $value }} backups that are unreadable or from another history"
          description: If the cluster restarted without its data, restore the newest of them, which the router's log names. Otherwise move or delete them, because they are never pruned.
