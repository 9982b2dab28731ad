# Written by server/state/src/metrics/chart.rs.
groups:
  - name: menagerie
    rules:
      - alert: ZooKeeperNoQuorum
        expr: '(max by (cluster, namespace, ensemble) (menagerie_ensemble_verdict{health=~"no_quorum"})) unless on (cluster, namespace, ensemble) menagerie_ensemble_underway'
        for: 15s
        labels: {severity: critical}
        annotations: {"description":"Do: open the ensemble for the cause and the next step.","summary":"{{ $labels.cluster }}/{{ $labels.namespace }}/{{ $labels.ensemble }}: No quorum"}
      - alert: ZooKeeperAtRisk
        expr: '(max by (cluster, namespace, ensemble) (menagerie_ensemble_verdict{health=~"no_quorum|at_risk"})) unless on (cluster, namespace, ensemble) menagerie_ensemble_underway'
        for: 60s
        labels: {severity: critical}
        annotations: {"description":"Do: open the ensemble for the cause and the next step.","summary":"{{ $labels.cluster }}/{{ $labels.namespace }}/{{ $labels.ensemble }}: At risk"}
      - alert: ZooKeeperMemberDown
        expr: '(max by (cluster, namespace, ensemble) (menagerie_ensemble_verdict{health=~"degraded"}) and min by (cluster, namespace, ensemble) (menagerie_member_serving) == 0) unless on (cluster, namespace, ensemble) menagerie_ensemble_underway'
        for: 60s
        labels: {severity: warning}
        annotations: {"description":"Do: open the ensemble for the cause and the next step.","summary":"{{ $labels.cluster }}/{{ $labels.namespace }}/{{ $labels.ensemble }}: Member down"}
      - alert: ZooKeeperDegraded
        expr: '(max by (cluster, namespace, ensemble) (menagerie_ensemble_verdict{health=~"degraded"}) unless min by (cluster, namespace, ensemble) (menagerie_member_serving) == 0 unless max by (cluster, namespace, ensemble) (menagerie_ensemble_data_vanished)) unless on (cluster, namespace, ensemble) menagerie_ensemble_underway'
        for: 300s
        labels: {severity: warning}
        annotations: {"description":"Do: open the ensemble for the cause and the next step.","summary":"{{ $labels.cluster }}/{{ $labels.namespace }}/{{ $labels.ensemble }}: Degraded"}
      - alert: ZooKeeperUnreachable
        expr: '(max by (cluster, namespace, ensemble) (menagerie_ensemble_verdict{health=~"unknown"}) unless on (cluster) (max by (cluster) (menagerie_cluster_silent) == 1 or max by (cluster) (menagerie_cluster_ready) == 0 or count by (cluster) (max by (cluster, namespace, ensemble) (menagerie_ensemble_verdict{health=~"unknown"})) > 1 and count by (cluster) (max by (cluster, namespace, ensemble) (menagerie_ensemble_verdict{health=~"unknown"})) * 2 > count by (cluster) (max by (cluster, namespace, ensemble) (menagerie_ensemble_verdict{health=~"no_quorum|at_risk|degraded|unknown|serves"})))) unless on (cluster, namespace, ensemble) menagerie_ensemble_underway'
        for: 120s
        labels: {severity: warning}
        annotations: {"description":"Do: check the network and its policies between Menagerie and the pods.","summary":"{{ $labels.cluster }}/{{ $labels.namespace }}/{{ $labels.ensemble }}: Members unreachable"}
      - alert: ZooKeeperDataVanished
        expr: 'max by (cluster, namespace, ensemble) (menagerie_ensemble_data_vanished)'
        for: 0s
        labels: {severity: critical}
        annotations: {"description":"Do: stop the clients and keep every volume. Then open the ensemble, which names the last backup.","summary":"{{ $labels.cluster }}/{{ $labels.namespace }}/{{ $labels.ensemble }}: Data has vanished"}
      - alert: ZooKeeperLatency
        expr: '(max by (cluster, namespace, ensemble) (menagerie_member_latency_seconds) > 0.01) unless on (cluster, namespace, ensemble) menagerie_ensemble_underway'
        for: 60s
        labels: {severity: warning}
        annotations: {"description":"Do: compare fsync time and connections on the timeline: a slow disk or a busy client is the usual cause.","summary":"{{ $labels.cluster }}/{{ $labels.namespace }}/{{ $labels.ensemble }}: High latency"}
      - alert: ZooKeeperOutstanding
        expr: '(max by (cluster, namespace, ensemble) (menagerie_member_outstanding_requests) > 10) unless on (cluster, namespace, ensemble) menagerie_ensemble_underway'
        for: 60s
        labels: {severity: warning}
        annotations: {"description":"Do: compare fsync time and connections on the timeline: a slow disk or a busy client is the usual cause.","summary":"{{ $labels.cluster }}/{{ $labels.namespace }}/{{ $labels.ensemble }}: Outstanding requests"}
      - alert: ZooKeeperPendingSyncs
        expr: '(max by (cluster, namespace, ensemble) (menagerie_member_pending_syncs) > 10) unless on (cluster, namespace, ensemble) menagerie_ensemble_underway'
        for: 60s
        labels: {severity: warning}
        annotations: {"description":"Do: compare fsync time and connections on the timeline: a slow disk or a busy client is the usual cause.","summary":"{{ $labels.cluster }}/{{ $labels.namespace }}/{{ $labels.ensemble }}: Pending syncs"}
      - alert: ZooKeeperFileDescriptors
        expr: '(max by (cluster, namespace, ensemble) (menagerie_member_file_descriptors_ratio) > 0.85) unless on (cluster, namespace, ensemble) menagerie_ensemble_underway'
        for: 60s
        labels: {severity: critical}
        annotations: {"description":"Do: look for a client that leaks connections, or raise the container's limit of open files.","summary":"{{ $labels.cluster }}/{{ $labels.namespace }}/{{ $labels.ensemble }}: File descriptors"}
      - alert: ZooKeeperVolume
        expr: '(max by (cluster, namespace, ensemble) (menagerie_member_volume_ratio) > 0.7) unless on (cluster, namespace, ensemble) menagerie_ensemble_underway'
        for: 60s
        labels: {severity: warning}
        annotations: {"description":"Do: free space, or expand the volume if its StorageClass allows that. Autopurge removes old snapshots and logs.","summary":"{{ $labels.cluster }}/{{ $labels.namespace }}/{{ $labels.ensemble }}: Volume usage"}
      - alert: ZooKeeperCpu
        expr: '(max by (cluster, namespace, ensemble) (menagerie_member_cpu_request_ratio) > 0.8) unless on (cluster, namespace, ensemble) menagerie_ensemble_underway'
        for: 300s
        labels: {severity: warning}
        annotations: {"description":"Do: raise the request in the pod template.","summary":"{{ $labels.cluster }}/{{ $labels.namespace }}/{{ $labels.ensemble }}: CPU as % of request"}
      - alert: ZooKeeperMemory
        expr: '(max by (cluster, namespace, ensemble) (menagerie_member_memory_request_ratio) > 0.8) unless on (cluster, namespace, ensemble) menagerie_ensemble_underway'
        for: 300s
        labels: {severity: warning}
        annotations: {"description":"Do: raise the request in the pod template.","summary":"{{ $labels.cluster }}/{{ $labels.namespace }}/{{ $labels.ensemble }}: Memory as % of request"}
      - alert: ZooKeeperConnections
        expr: '(max by (cluster, namespace, ensemble) (menagerie_member_connection_limit_ratio) > 0.8) unless on (cluster, namespace, ensemble) menagerie_ensemble_underway'
        for: 60s
        labels: {severity: warning}
        annotations: {"description":"Do: find the address under Clients; fix a client that leaks connections, or raise maxClientCnxns.","summary":"{{ $labels.cluster }}/{{ $labels.namespace }}/{{ $labels.ensemble }}: Connections from one address"}
      - alert: ZooKeeperHeap
        expr: '(max by (cluster, namespace, ensemble) (menagerie_member_data_heap_ratio) > 0.33) unless on (cluster, namespace, ensemble) menagerie_ensemble_underway'
        for: 300s
        labels: {severity: warning}
        annotations: {"description":"Do: raise the heap to more than three times the data.","summary":"{{ $labels.cluster }}/{{ $labels.namespace }}/{{ $labels.ensemble }}: Data size as % of heap"}
      - alert: ZooKeeperEpoch
        expr: '(max by (cluster, namespace, ensemble) (menagerie_member_epoch_ratio) > 0.9) unless on (cluster, namespace, ensemble) menagerie_ensemble_underway'
        for: 300s
        labels: {severity: warning}
        annotations: {"description":"Do: restart the leader off-peak; the election starts a new epoch.","summary":"{{ $labels.cluster }}/{{ $labels.namespace }}/{{ $labels.ensemble }}: Transaction IDs used"}
      - alert: ZooKeeperVolumeFills
        expr: '(min by (cluster, namespace, ensemble) (menagerie_member_volume_left_seconds) < 604800) unless on (cluster, namespace, ensemble) menagerie_ensemble_underway'
        for: 900s
        labels: {severity: warning}
        annotations: {"description":"Do: free space, or expand the volume if its StorageClass allows that. Autopurge removes old snapshots and logs.","summary":"{{ $labels.cluster }}/{{ $labels.namespace }}/{{ $labels.ensemble }}: Volume full soon"}
      - alert: ZooKeeperCertificate
        expr: '(min by (cluster, namespace, ensemble) (menagerie_member_certificate_left_seconds) < 1209600) unless on (cluster, namespace, ensemble) menagerie_ensemble_underway'
        for: 300s
        labels: {severity: warning}
        annotations: {"description":"Do: renew the certificate, then restart the members unless they reload it.","summary":"{{ $labels.cluster }}/{{ $labels.namespace }}/{{ $labels.ensemble }}: Certificate expires"}
      - alert: ZooKeeperClock
        expr: '(max by (cluster, namespace, ensemble) (menagerie_member_clock_offset_seconds) > 5) unless on (cluster, namespace, ensemble) menagerie_ensemble_underway'
        for: 900s
        labels: {severity: warning}
        annotations: {"description":"Do: check time synchronization on the member's node and on Menagerie's.","summary":"{{ $labels.cluster }}/{{ $labels.namespace }}/{{ $labels.ensemble }}: Clock differs"}
      - alert: ZooKeeperEphemeralPaths
        expr: '(max by (cluster, namespace, ensemble) (menagerie_member_ephemeral_paths_ratio) > 0.5) unless on (cluster, namespace, ensemble) menagerie_ensemble_underway'
        for: 15s
        labels: {severity: critical}
        annotations: {"description":"Do: don't stop that client, which can stop every member. Have it delete its znodes first, or raise jute.maxbuffer on all members.","summary":"{{ $labels.cluster }}/{{ $labels.namespace }}/{{ $labels.ensemble }}: Ephemeral paths of a session"}
      - alert: ZooKeeperChildList
        expr: '(max by (cluster, namespace, ensemble) (menagerie_member_child_list_ratio) > 0.7) unless on (cluster, namespace, ensemble) menagerie_ensemble_underway'
        for: 300s
        labels: {severity: warning}
        annotations: {"description":"Do: delete the children that are no longer needed, or raise jute.maxbuffer in the clients.","summary":"{{ $labels.cluster }}/{{ $labels.namespace }}/{{ $labels.ensemble }}: Length of a list of children"}
      - alert: ZooKeeperCounter
        expr: '(max by (cluster, namespace, ensemble) (menagerie_member_counter_ratio) > 0.8) unless on (cluster, namespace, ensemble) menagerie_ensemble_underway'
        for: 60s
        labels: {severity: warning}
        annotations: {"description":"Do: stop the clients that use the znode, then delete it and create it again.","summary":"{{ $labels.cluster }}/{{ $labels.namespace }}/{{ $labels.ensemble }}: Sequence or version counter used"}
      - alert: ZooKeeperQuota
        expr: '(max by (cluster, namespace, ensemble) (menagerie_member_quota_ratio) > 0.9) unless on (cluster, namespace, ensemble) menagerie_ensemble_underway'
        for: 15s
        labels: {severity: warning}
        annotations: {"description":"Do: delete what is no longer needed, or raise the quota.","summary":"{{ $labels.cluster }}/{{ $labels.namespace }}/{{ $labels.ensemble }}: Quota used"}
      - alert: ZooKeeperClientsRefused
        expr: '(max by (cluster, namespace, ensemble) (menagerie_member_refused_attempts) > 4) unless on (cluster, namespace, ensemble) menagerie_ensemble_underway'
        for: 60s
        labels: {severity: warning}
        annotations: {"description":"Do: open the ensemble, whose finding has the evidence and the next step.","summary":"{{ $labels.cluster }}/{{ $labels.namespace }}/{{ $labels.ensemble }}: Clients refused"}
      - alert: ZooKeeperGrowth
        expr: '(min by (cluster, namespace, ensemble) (menagerie_member_heap_left_seconds) < 604800) unless on (cluster, namespace, ensemble) menagerie_ensemble_underway'
        for: 300s
        labels: {severity: warning}
        annotations: {"description":"Do: open the ensemble, whose finding has the evidence and the next step.","summary":"{{ $labels.cluster }}/{{ $labels.namespace }}/{{ $labels.ensemble }}: Heap full soon"}
      - alert: ZooKeeperBackupOverdue
        expr: 'max by (cluster, namespace, ensemble) (menagerie_ensemble_backup_overdue)'
        for: 1800s
        labels: {severity: warning}
        annotations: {"description":"Do: open the Backups tab, which says why the last backup failed. If none was tried, check that Menagerie can connect.","summary":"{{ $labels.cluster }}/{{ $labels.namespace }}/{{ $labels.ensemble }}: Backup overdue"}
      - alert: MenagerieClusterSilent
        expr: 'max by (cluster) (menagerie_cluster_silent) == 1 or max by (cluster) (menagerie_cluster_ready) == 0'
        for: 60s
        labels: {severity: warning}
        annotations: {"description":"Do: check the API server and Menagerie's credentials. Known members are still polled where their pods have a route.","summary":"{{ $labels.cluster }}: Kubernetes API unreachable"}
      - alert: MenagerieNetwork
        expr: '(count by (cluster) (max by (cluster, namespace, ensemble) (menagerie_ensemble_verdict{health=~"unknown"})) > 1 and count by (cluster) (max by (cluster, namespace, ensemble) (menagerie_ensemble_verdict{health=~"unknown"})) * 2 > count by (cluster) (max by (cluster, namespace, ensemble) (menagerie_ensemble_verdict{health=~"no_quorum|at_risk|degraded|unknown|serves"}))) unless (max by (cluster) (menagerie_cluster_silent) == 1 or max by (cluster) (menagerie_cluster_ready) == 0)'
        for: 60s
        labels: {severity: critical}
        annotations: {"description":"Do: check the network and its policies between Menagerie and the pods.","summary":"{{ $labels.cluster }}: No connection to the pods"}
      - alert: MenagerieDatabase
        expr: 'max(menagerie_can_record) == 0'
        for: 60s
        labels: {severity: warning}
        annotations: {"description":"Do: restore Postgres. Until then pages are read-only, and operations wait.","summary":"No connection to Postgres"}
      - alert: MenagerieDown
        expr: 'absent(menagerie_can_record)'
        for: 300s
        labels: {severity: warning}
        annotations: {"description":"Do: check its pods. Its other alerts have resolved for lack of data.","summary":"No metrics from Menagerie"}
