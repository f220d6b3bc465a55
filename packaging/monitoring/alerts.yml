# Prometheus alert rules for a hospital's node: see monitoring.md.
groups:
  - name: caduceus
    rules:
      - alert: CaduceusNodeDown
        expr: up{job="caduceus"} == 0
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: Prometheus cannot reach the node.
          description: Read journalctl -u caduceus-hospital@NAME. HALTED means that the disk is full or has lost data.
      - alert: CaduceusNotReady
        expr: caduceus_ready == 0
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: The node serves no records.
          description: Ask /readyz for the reason, and run caduceus hospital status.
      - alert: CaduceusBlobsUnavailable
        expr: caduceus_blobs_available == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: Reading or storing records fails, even in an emergency.
          description: Check the disk with DIR/blobs, or the S3 service. caduceus hospital status gives the reason.
      - alert: CaduceusJournalDown
        expr: caduceus_journal_down == 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: The journal's destination is unavailable, so new records wait at their senders.
          description: Check its disk or S3 service. caduceus hospital status gives the reason.
      - alert: CaduceusRecordsDamaged
        expr: caduceus_records_damaged > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: Doctors cannot read some records.
          description: caduceus hospital status names them. Put their blobs back from an older backup.
      - alert: CaduceusBlobsRepaired
        expr: increase(caduceus_blobs_repaired_total[1d]) > 0
        labels: {severity: warning}
        annotations:
          summary: Damaged blobs were repaired from the backup.
          description: Check the disk with DIR/blobs, or the S3 service.
      - alert: CaduceusEventLoopStalled
        expr: caduceus_event_loop_silence_seconds > 30
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: The event loop has stopped.
          description: Check the disk and the memory. The watchdog restarts the node after five minutes.
      - alert: CaduceusSupStalled
        expr: caduceus_time_seconds - caduceus_sup_block_timestamp_seconds > 60
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: SUP commits no blocks here, so sharing and emergency access stop.
          description: Check which members are connected, and the clock.
      - alert: CaduceusClockWrong
        expr: abs(caduceus_time_seconds - timestamp(caduceus_time_seconds)) > 10 or caduceus_clock_jump_seconds > 0
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: The node's clock has jumped, or differs from that of Prometheus.
          description: Correct the clock. See "A clock jumps ahead" in monitoring.md.
      - alert: CaduceusDuplicateNode
        expr: caduceus_duplicate_node == 1
        labels: {severity: critical}
        annotations:
          summary: Another machine votes in this hospital's name.
          description: Turn the old machine off permanently.
      - alert: CaduceusManyKeysReplaced
        expr: caduceus_retirement_alarms > 0
        labels: {severity: critical}
        annotations:
          summary: A member has replaced unusually many patients' keys, which ends their emergency cards.
          description: caduceus hospital status names it. Ask its operator why, and see "A hospital is expelled" in members.md.
      - alert: CaduceusEquivocation
        expr: caduceus_sup_member_equivocated == 1
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.member }} signed two proposals in one view."
          description: It runs twice or is malicious. Call its operator, who should then rotate its key, or expel it.
      - alert: CaduceusDiskAlmostFull
        expr: caduceus_disk_free_bytes < 10 * 2^30
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: Less than 10 GiB of disk space is free.
          description: Add space. Below 1 GiB the node refuses records and messages.
      - alert: CaduceusBackupDiskFilling
        expr: caduceus_backup_free_bytes < 10 * 2^30 or predict_linear(caduceus_backup_free_bytes[1d], 14 * 86400) < 0
        for: 90m
        labels: {severity: warning}
        annotations:
          summary: The disk of the backup or journal has less than 10 GiB free, or will be full within two weeks.
          description: Add space, or delete old copies on it. When it is full, new records wait at their senders.
      - alert: CaduceusDiskFilling
        expr: predict_linear(caduceus_disk_free_bytes[1d], 14 * 86400) < 0
        for: 6h
        labels: {severity: warning}
        annotations:
          summary: The disk will be full within two weeks.
          description: Add space, prune the chains, or move records to S3.
      - alert: CaduceusQuorumAtRisk
        expr: sum without (member) (caduceus_sup_member_connected) <= caduceus_sup_quorum
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: SUP cannot afford to lose another member.
          description: Postpone maintenance, and call the members that are not connected.
      - alert: CaduceusMemberUnreachable
        expr: caduceus_sup_member_connected == 0
        for: 30m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.member }} is not connected."
          description: Its records cannot be read while it is down. Check the firewall, and call its operator.
      - alert: CaduceusNotVoting
        expr: caduceus_sup_voting == 0
        for: 45m
        labels: {severity: warning}
        annotations:
          summary: This hospital does not vote on SUP.
          description: Run caduceus hospital status, which gives the reason.
      - alert: CaduceusShareMissing
        expr: caduceus_share_missing == 1
        for: 45m
        labels: {severity: warning}
        annotations:
          summary: This hospital lacks its share of the master secrets.
          description: Run caduceus hospital shares, and look for ALARM in the journal.
      - alert: CaduceusMedStalled
        expr: changes(caduceus_med_final_height[15m]) == 0
        for: 30m
        labels: {severity: warning}
        annotations:
          summary: No MED block has become final for 45 minutes.
          description: Check that a miner is running.
      - alert: CaduceusRecordsUnpublished
        expr: caduceus_records_unpublished > delta(caduceus_records[2h]) and caduceus_records_unpublished offset 2h > 0 and caduceus_records_unpublished > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: Records have waited for MED for over two hours.
          description: Check the miners and the clock. The journal names doctors who have to sign again.
      - alert: CaduceusOlderDisk
        expr: caduceus_older_disk == 1
        labels: {severity: critical}
        annotations:
          summary: The node was started on an older copy of its directory, and may lack records.
          description: caduceus hospital status names the period and what to do.
      - alert: CaduceusBackupOld
        expr: caduceus_time_seconds - caduceus_last_backup_timestamp_seconds > 3 * 3600
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: The last backup is over three hours old, or there is none.
          description: Read journalctl -u caduceus-backup@NAME.
      - alert: CaduceusCertificateExpiring
        expr: caduceus_certificate_expiry_timestamp_seconds - time() < 14 * 86400
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: The {{ $labels.certificate }} certificate expires within two weeks, or cannot be read.
          description: Renew it. A restart renews the member certificate.
      - alert: CaduceusRequestsUnavailable
        expr: sum without (outcome) (rate(caduceus_record_requests_total{outcome="unavailable"}[5m])) > 0.1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: The records service keeps turning requests away.
          description: Check the disk, the S3 service and SUP.
      - alert: CaduceusFeedSilent
        expr: caduceus_feed_silent == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: The system {{ $labels.source }} has stopped sending, so charts may lack its records.
          description: Check its queue and connection. caduceus hospital watch-feed changes the limit.
      - alert: CaduceusFeedRefused
        expr: increase(caduceus_feed_entries_total{outcome="refused"}[1h]) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: Messages from {{ $labels.source }} were refused.
          description: Find them with caduceus hospital feeds --journal, fix the cause, and send them again.
      - alert: CaduceusNotificationsFailing
        expr: increase(caduceus_notifications_total{outcome="failed"}[1h]) > 0 unless ignoring (outcome) increase(caduceus_notifications_total{outcome="sent"}[1h]) > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: No notification gets through {{ $labels.service }}, so patients may miss requests, emergencies and orders.
          description: caduceus hospital status shows the service's last answer.
      - alert: CaduceusOverloaded
        expr: rate(caduceus_event_loop_delay_seconds_total[5m]) > 0.2
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: The event loop is slow, which delays consensus and every request.
          description: Check the processor and the disk.
      - alert: CaduceusRestarting
        expr: changes(process_start_time_seconds{job="caduceus"}[30m]) > 2
        labels: {severity: warning}
        annotations:
          summary: The node has restarted three times in half an hour.
          description: Read journalctl -u caduceus-hospital@NAME.
      - alert: CaduceusRecoveryBackupsAlmostFull
        expr: caduceus_recovery_backup_bytes > 0.8 * caduceus_recovery_backup_limit_bytes
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: Patients' recovery backups take 80% of their space.
          description: Raise recovery-backups-gib in the configuration file.
