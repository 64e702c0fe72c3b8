# Prometheus alerting rules for Usher. List this file under rule_files, and scrape /metrics of every broker. The
# usher_broker metric supplies the site and broker labels. Pool metrics are taken from the primary only, because a
# partitioned broker reports stale values.
groups:
  - name: usher
    rules:
      # Covers every site seen in the last day, so that it also fires when all brokers of a site are down.
      - alert: UsherNoPrimary
        expr: |
          max by (site) (last_over_time(usher_broker[1d]))
          unless on (site)
          max by (site) (usher_has_primary * on (job, instance) group_left (site) usher_broker) == 1
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "Site {{ $labels.site }} has no primary: users cannot start sessions"
          description: >-
            None of the brokers that Prometheus reaches knows of a primary; electing one needs a majority of the
            brokers. Running sessions continue. 'usher cluster status' shows which brokers are down: restart them, and
            check their logs for the cause. If a majority is permanently lost, use 'usher site recover'.

      - alert: UsherBrokerSilent
        expr: |
          max by (site, peer) (
            usher_raft_silence_seconds * on (job, instance) group_left (site) usher_broker
          ) > 30
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "Broker {{ $labels.peer }} of site {{ $labels.site }} is not responding"
          description: >-
            The primary has not heard from it for {{ $value | humanizeDuration }}. The site still works, but tolerates
            fewer failures. 'usher cluster status' shows the state of the others. Restart the broker; if its disk or
            machine is lost, replace it with 'usher broker replace'.

      - alert: UsherHostUnhealthy
        # An ejected host is tried again from time to time, which must not resolve the alert.
        expr: |
          max by (site, pool, host, cause) (
            max_over_time(usher_host_unhealthy[3m])
            * on (job, instance) group_left (site) (usher_broker and on (job, instance) usher_is_primary == 1)
          )
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "Host {{ $labels.host }} of site {{ $labels.site }} is unhealthy: {{ $labels.cause }}"
          description: >-
            Logons fail on it, so new sessions go to other hosts. 'usher host check {{ $labels.host }}' shows the
            details and what to do. The host returns by itself once it works.

      - alert: UsherHostsLost
        expr: |
          max by (site, pool) (
            usher_pool_hosts_lost
            * on (job, instance) group_left (site) (usher_broker and on (job, instance) usher_is_primary == 1)
          ) > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "Hosts of pool {{ $labels.pool }} of site {{ $labels.site }} are lost: {{ $value }}"
          description: >-
            Their agents are not responding, so they get no new sessions. 'usher host list' shows which hosts are lost.
            Check that the machine is up, can reach the brokers, and runs its agent. If a host will not come back,
            remove it with 'usher host remove'.

      - alert: UsherHostsFailed
        expr: |
          max by (site, pool) (
            max_over_time(usher_pool_hosts_failed[10m])
            * on (job, instance) group_left (site) (usher_broker and on (job, instance) usher_is_primary == 1)
          ) > 0
        labels:
          severity: warning
        annotations:
          summary: "Machines of pool {{ $labels.pool }} of site {{ $labels.site }} have failed: {{ $value }}"
          description: >-
            'usher host list --power failed' shows the hosts, and 'usher host get' the reason. The brokers try again
            after a pause; 'usher host start' does so at once.

      - alert: UsherPoolNearlyFull
        expr: |
          max by (site, pool) (
            (
              usher_pool_seats_free / usher_pool_seats >= 0
              or
              # No host is open.
              usher_pool_seats and usher_pool_hosts_up + usher_pool_hosts_lost > 0
            )
            * on (job, instance) group_left (site) (usher_broker and on (job, instance) usher_is_primary == 1)
            # Hosts that are off can add seats, unless users wait all the same.
            unless on (job, instance, pool) (
              usher_pool_hosts_starting > 0 or usher_pool_hosts_off > 0 and usher_pool_waiting == 0
            )
          ) < 0.1
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "Pool {{ $labels.pool }} of site {{ $labels.site }} is nearly full"
          description: >-
            {{ $value | humanizePercentage }} of the seats on its open hosts are free. 'usher pool list' shows sessions
            and seats, 'usher host list' which hosts are drained, disabled or lost. Open them with 'usher host enable',
            add hosts, or raise the limit with 'usher pool update'.

      # A broker does not start with less than storage.minimum-free, 256 MiB by default, and stops at a quarter of it.
      - alert: UsherDiskFillingUp
        expr: |
          (
            usher_storage_free_bytes < 1e9
            or
            usher_storage_free_bytes < 1e10 and predict_linear(usher_storage_free_bytes[6h], 86400) < 0
          )
          * on (job, instance) group_left (site, broker) usher_broker
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "The disk of broker {{ $labels.broker }} of site {{ $labels.site }} is filling up"
          description: >-
            {{ $value | humanize1024 }}B are free. A broker stops before its disk is full, and can be restarted once
            there is space. 'usher cluster status -o yaml' shows the size of each broker's log and snapshots. Free some
            space, or mount a larger disk at storage.directory.

      # The warnings of 'usher cluster status'. Clocks are compared with the median of the site, each at the time of its
      # scrape.
      - alert: UsherWarnings
        expr: |
          (usher_warnings > 0 or usher_disabled > 0) * on (job, instance) group_left (site, broker) usher_broker
          or
          abs(
            (usher_clock_seconds - timestamp(usher_clock_seconds))
            * on (job, instance) group_left (site, broker) usher_broker
            - on (site) group_left
            quantile by (site) (
              0.5,
              (usher_clock_seconds - timestamp(usher_clock_seconds)) * on (job, instance) group_left (site) usher_broker
            )
          ) > 5
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: "Broker {{ $labels.broker }} of site {{ $labels.site }} has warnings"
          description: >-
            'usher cluster status' shows them, and what to do. A site with a single broker always warns that it is not
            highly available.

      # Malformed and forbidden calls are not the fault of the brokers.
      - alert: UsherCallsFail
        expr: |
          sum by (site) (
            rate(usher_api_call_duration_seconds_count{outcome=~"unavailable|resource_exhausted|internal|unknown"}[5m])
            * on (job, instance) group_left (site) usher_broker
          )
          / sum by (site) (
            rate(usher_api_call_duration_seconds_count[5m]) * on (job, instance) group_left (site) usher_broker
          ) > 0.05
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "Brokers of site {{ $labels.site }} are failing API calls"
          description: >-
            {{ $value | humanizePercentage }} of API calls fail with server errors. The outcome label of
            usher_api_call_duration_seconds_count shows which errors, the broker logs show why, and 'usher cluster
            status' shows whether a broker is lagging.

      # A day has up to 25 hours.
      - alert: UsherBackupMissing
        expr: |
          (
            (time() - usher_backup_last_success_timestamp_seconds > 26 * 3600 or usher_backup_failed == 1)
            and usher_backup_scheduled == 1
          ) * on (job, instance) group_left (site, broker) usher_broker
        for: 30m
        labels:
          severity: warning
        annotations:
          summary: "Backups of broker {{ $labels.broker }} of site {{ $labels.site }} fail or are overdue"
          description: >-
            'usher backup list' shows the latest backup and the error. Correct the cause, and run 'usher backup now'.

      # Port scanners are refused for other reasons.
      - alert: UsherGatewayRefuses
        expr: |
          sum by (job, instance, reason) (
            increase(usher_gateway_clients_refused_total{
              reason=~"unavailable|no_primary|overloaded|deadline_exceeded|permission_denied|session_host_.*|full"
            }[10m])
          ) > 5
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "Gateway {{ $labels.instance }} is refusing clients: {{ $labels.reason }}"
          description: >-
            {{ $value | humanize }} clients were refused in the last ten minutes. The gateway log lists them. 'usher
            cluster status' shows whether the brokers are available, and 'usher host list' whether the hosts are up.

      - alert: UsherWindowsExporterDown
        expr: max by (job, host) (usher_gateway_windows_exporter_up) == 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "The windows_exporter of host {{ $labels.host }} cannot be read"
          description: >-
            Its sessions are estimated from connections, and its load is unknown. 'usher host check' shows why.

      - alert: UsherCriticalCondition
        expr: max by (job, type, subject) (usher_condition{severity="critical"}) == 1
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "Users are affected by {{ $labels.type }} of {{ $labels.subject }}"
          description: "'usher cluster status' shows the cause and the remedy."
