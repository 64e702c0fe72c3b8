# When the alerts that come with the package fire: promtool test rules usher-alerts-test.yml. MonitoringFilesTest does it
# where there is a promtool.
rule_files:
  - ../../main/package/monitoring/usher-alerts.yml

evaluation_interval: 30s

tests:
  - name: all is well, though the primary changes and a broker is away for a moment
    interval: 30s
    input_series:
      - {series: 'usher_broker{instance="b1", site="demo", broker="b1"}', values: '1x60'}
      - {series: 'usher_broker{instance="b2", site="demo", broker="b2"}', values: '1x60'}
      - {series: 'usher_is_primary{instance="b1"}', values: '1x20 0x39'}
      - {series: 'usher_is_primary{instance="b2"}', values: '0x20 1x39'}
      - {series: 'usher_has_primary{instance="b1"}', values: '1x20 0 1x38'}
      - {series: 'usher_has_primary{instance="b2"}', values: '1x20 0 1x38'}
      - {series: 'usher_raft_silence_seconds{instance="b1", peer="b2"}', values: '0x10 40 0x8 _x40'}
      - {series: 'usher_warnings{instance="b1"}', values: '0x60'}
      - {series: 'usher_pool_hosts_lost{instance="b2", pool="desks"}', values: '0x60'}
      - {series: 'usher_pool_seats{instance="b2", pool="desks"}', values: '100x60'}
      - {series: 'usher_pool_seats_free{instance="b2", pool="desks"}', values: '10x60'}
      - {series: 'usher_storage_free_bytes{instance="b1"}', values: '2e10-1e8x60'}
    promql_expr_test:
      - expr: count_over_time(ALERTS{alertstate="firing"}[29m])
        eval_time: 29m
        exp_samples: []

  - name: the one broker that is left finds no primary
    interval: 30s
    input_series:
      - {series: 'usher_broker{instance="b1", site="demo", broker="b1"}', values: '1x20 stale'}
      - {series: 'usher_broker{instance="b2", site="demo", broker="b2"}', values: '1x20 stale'}
      - {series: 'usher_broker{instance="b3", site="demo", broker="b3"}', values: '1x60'}
      - {series: 'usher_has_primary{instance="b1"}', values: '1x20 stale'}
      - {series: 'usher_has_primary{instance="b2"}', values: '1x20 stale'}
      - {series: 'usher_has_primary{instance="b3"}', values: '1x20 0x39'}
      - {series: 'usher_broker{instance="other", site="branch", broker="b1"}', values: '1x60'}
      - {series: 'usher_has_primary{instance="other"}', values: '1x60'}
    alert_rule_test:
      - {alertname: UsherNoPrimary, eval_time: 10m, exp_alerts: []}
      - alertname: UsherNoPrimary
        eval_time: 12m
        exp_alerts:
          - exp_labels: {site: demo, severity: critical}
            exp_annotations:
              summary: "Site demo has no primary: users cannot start sessions"
              description: >-
                None of the brokers that Prometheus reaches knows of a primary; electing one needs a majority of the
                brokers. Running sessions continue. 'usher cluster status' shows which brokers are down: restart them,
                and check their logs for the cause. If a majority is permanently lost, use 'usher site recover'.

  - name: no broker of a site answers any more
    interval: 30s
    input_series:
      - {series: 'usher_broker{instance="b1", site="demo", broker="b1"}', values: '1x20 stale'}
      - {series: 'usher_has_primary{instance="b1"}', values: '1x20 stale'}
    promql_expr_test:
      - expr: ALERTS{alertstate="firing"}
        eval_time: 10h
        exp_samples:
          - {labels: 'ALERTS{alertname="UsherNoPrimary", alertstate="firing", site="demo", severity="critical"}', value: 1}

  - name: what the primary tells fires, and what a broker tells that was cut off does not
    interval: 30s
    input_series:
      - {series: 'usher_broker{instance="b1", site="demo", broker="b1"}', values: '1x60'}
      - {series: 'usher_broker{instance="b2", site="demo", broker="b2"}', values: '1x60'}
      - {series: 'usher_is_primary{instance="b1"}', values: '1x60'}
      - {series: 'usher_is_primary{instance="b2"}', values: '0x60'}
      - {series: 'usher_has_primary{instance="b1"}', values: '1x60'}
      - {series: 'usher_raft_silence_seconds{instance="b1", peer="b2"}', values: '0+30x60'}
      - {series: 'usher_pool_hosts_lost{instance="b1", pool="desks"}', values: '2x60'}
      - {series: 'usher_pool_hosts_lost{instance="b2", pool="lab"}', values: '2x60'}
      - {series: 'usher_host_unhealthy{instance="b1", pool="desks", host="h1", cause="disk"}', values: '1x50 stale _ _ 1x6'}
      - {series: 'usher_pool_seats{instance="b1", pool="desks"}', values: '100x60'}
      - {series: 'usher_pool_seats_free{instance="b1", pool="desks"}', values: '5x60'}
      - {series: 'usher_pool_seats{instance="b1", pool="empty"}', values: '0x60'}
      - {series: 'usher_pool_seats_free{instance="b1", pool="empty"}', values: '0x60'}
      - {series: 'usher_pool_hosts_up{instance="b1", pool="empty"}', values: '0x60'}
      - {series: 'usher_pool_hosts_lost{instance="b1", pool="empty"}', values: '0x60'}
      - {series: 'usher_pool_seats{instance="b1", pool="drained"}', values: '0x60'}
      - {series: 'usher_pool_seats_free{instance="b1", pool="drained"}', values: '0x60'}
      - {series: 'usher_pool_hosts_up{instance="b1", pool="drained"}', values: '2x60'}
      - {series: 'usher_pool_hosts_lost{instance="b1", pool="drained"}', values: '0x60'}
      - {series: 'usher_pool_seats{instance="b2", pool="lab"}', values: '100x60'}
      - {series: 'usher_pool_seats_free{instance="b2", pool="lab"}', values: '0x60'}
      - {series: 'usher_warnings{instance="b2"}', values: '1x60'}
      - {series: 'usher_storage_free_bytes{instance="b1"}', values: '9e9-5e6x60'}
      - {series: 'usher_storage_free_bytes{instance="b2"}', values: '9e8x60'}
    promql_expr_test:
      - expr: ALERTS{alertstate="firing"}
        eval_time: 29m
        exp_samples:
          - {labels: 'ALERTS{alertname="UsherBrokerSilent", alertstate="firing", site="demo", peer="b2", severity="warning"}', value: 1}
          - {labels: 'ALERTS{alertname="UsherHostsLost", alertstate="firing", site="demo", pool="desks", severity="warning"}', value: 1}
          - {labels: 'ALERTS{alertname="UsherHostUnhealthy", alertstate="firing", site="demo", pool="desks", host="h1", cause="disk", severity="warning"}', value: 1}
          - {labels: 'ALERTS{alertname="UsherPoolNearlyFull", alertstate="firing", site="demo", pool="desks", severity="warning"}', value: 1}
          - {labels: 'ALERTS{alertname="UsherPoolNearlyFull", alertstate="firing", site="demo", pool="drained", severity="warning"}', value: 1}
          - {labels: 'ALERTS{alertname="UsherDiskFillingUp", alertstate="firing", instance="b1", site="demo", broker="b1", severity="warning"}', value: 1}
          - {labels: 'ALERTS{alertname="UsherDiskFillingUp", alertstate="firing", instance="b2", site="demo", broker="b2", severity="warning"}', value: 1}
          - {labels: 'ALERTS{alertname="UsherWarnings", alertstate="firing", instance="b2", site="demo", broker="b2", severity="warning"}', value: 1}
    alert_rule_test:
      - alertname: UsherHostsLost
        eval_time: 29m
        exp_alerts:
          - exp_labels: {site: demo, pool: desks, severity: warning}
            exp_annotations:
              summary: "Hosts of pool desks of site demo are lost: 2"
              description: >-
                Their agents are not responding, so they get no new sessions. 'usher host list' shows which hosts are
                lost. Check that the machine is up, can reach the brokers, and runs its agent. If a host will not come
                back, remove it with 'usher host remove'.

  - name: hosts that are off raise nothing unless users wait in vain, and a failed one does
    interval: 30s
    input_series:
      - {series: 'usher_broker{instance="b1", site="demo", broker="b1"}', values: '1x60'}
      - {series: 'usher_is_primary{instance="b1"}', values: '1x60'}
      - {series: 'usher_has_primary{instance="b1"}', values: '1x60'}
      - {series: 'usher_pool_seats{instance="b1", pool="packed"}', values: '10x60'}
      - {series: 'usher_pool_seats_free{instance="b1", pool="packed"}', values: '0x60'}
      - {series: 'usher_pool_hosts_off{instance="b1", pool="packed"}', values: '3x60'}
      - {series: 'usher_pool_waiting{instance="b1", pool="packed"}', values: '0x60'}
      - {series: 'usher_pool_hosts_failed{instance="b1", pool="packed"}', values: '0x60'}
      - {series: 'usher_pool_seats{instance="b1", pool="stuck"}', values: '10x60'}
      - {series: 'usher_pool_seats_free{instance="b1", pool="stuck"}', values: '0x60'}
      - {series: 'usher_pool_hosts_off{instance="b1", pool="stuck"}', values: '3x60'}
      - {series: 'usher_pool_waiting{instance="b1", pool="stuck"}', values: '2x60'}
      - {series: 'usher_pool_hosts_failed{instance="b1", pool="stuck"}', values: '0x50 1x4 0x4'}
    promql_expr_test:
      - expr: ALERTS{alertstate="firing"}
        eval_time: 29m
        exp_samples:
          - {labels: 'ALERTS{alertname="UsherHostsFailed", alertstate="firing", site="demo", pool="stuck", severity="warning"}', value: 1}
          - {labels: 'ALERTS{alertname="UsherPoolNearlyFull", alertstate="firing", site="demo", pool="stuck", severity="warning"}', value: 1}

  - name: a clock that is wrong and a disabled broker are told, and clocks that agree are not
    interval: 30s
    input_series:
      - {series: 'usher_broker{instance="b1", site="demo", broker="b1"}', values: '1x60'}
      - {series: 'usher_broker{instance="b2", site="demo", broker="b2"}', values: '1x60'}
      - {series: 'usher_broker{instance="b3", site="demo", broker="b3"}', values: '1x60'}
      - {series: 'usher_broker{instance="other", site="branch", broker="b1"}', values: '1x60'}
      - {series: 'usher_clock_seconds{instance="b1"}', values: '1000+30x60'}
      - {series: 'usher_clock_seconds{instance="b2"}', values: '698+30x60'}
      - {series: 'usher_clock_seconds{instance="b3"}', values: '1001+30x60'}
      - {series: 'usher_clock_seconds{instance="other"}', values: '0+30x60'}
      - {series: 'usher_disabled{instance="b1"}', values: '0x60'}
      - {series: 'usher_disabled{instance="b2"}', values: '0x60'}
      - {series: 'usher_disabled{instance="b3"}', values: '1x60'}
      - {series: 'usher_warnings{instance="b3"}', values: '0x60'}
    promql_expr_test:
      - expr: ALERTS{alertname="UsherWarnings", alertstate="firing"}
        eval_time: 29m
        exp_samples:
          - {labels: 'ALERTS{alertname="UsherWarnings", alertstate="firing", instance="b2", site="demo", broker="b2", severity="warning"}', value: 1}
          - {labels: 'ALERTS{alertname="UsherWarnings", alertstate="firing", instance="b3", site="demo", broker="b3", severity="warning"}', value: 1}

  - name: brokers that fail calls and gateways that refuse clients are told, mistakes of clients are not
    interval: 30s
    input_series:
      - {series: 'usher_broker{instance="b1", site="demo", broker="b1"}', values: '1x60'}
      - {series: 'usher_has_primary{instance="b1"}', values: '1x60'}
      - {series: 'usher_api_call_duration_seconds_count{instance="b1", method="AssignSession", outcome="ok"}', values: '0+90x60'}
      - {series: 'usher_api_call_duration_seconds_count{instance="b1", method="AssignSession", outcome="unavailable"}', values: '0+10x60'}
      - {series: 'usher_broker{instance="c1", site="branch", broker="c1"}', values: '1x60'}
      - {series: 'usher_has_primary{instance="c1"}', values: '1x60'}
      - {series: 'usher_api_call_duration_seconds_count{instance="c1", method="AssignSession", outcome="ok"}', values: '0+50x60'}
      - {series: 'usher_api_call_duration_seconds_count{instance="c1", method="GetHost", outcome="not_found"}', values: '0+50x60'}
      - {series: 'usher_gateway_clients_refused_total{job="gateways", instance="g1", reason="session_host_down"}', values: '0+1x60'}
      - {series: 'usher_gateway_clients_refused_total{job="gateways", instance="g1", reason="not_rdp"}', values: '0+9x60'}
      - {series: 'usher_gateway_windows_exporter_up{job="gateways", instance="g1", host="win1"}', values: '0x60'}
      - {series: 'usher_gateway_windows_exporter_up{job="gateways", instance="g1", host="win2"}', values: '1x60'}
    alert_rule_test:
      - alertname: UsherCallsFail
        eval_time: 29m
        exp_alerts:
          - exp_labels: {site: demo, severity: warning}
            exp_annotations:
              summary: "Brokers of site demo are failing API calls"
              description: >-
                10% of API calls fail with server errors. The outcome label of usher_api_call_duration_seconds_count
                shows which errors, the broker logs show why, and 'usher cluster status' shows whether a broker is
                lagging.
      - alertname: UsherGatewayRefuses
        eval_time: 29m
        exp_alerts:
          - exp_labels: {job: gateways, instance: g1, reason: session_host_down, severity: warning}
            exp_annotations:
              summary: "Gateway g1 is refusing clients: session_host_down"
              description: >-
                20 clients were refused in the last ten minutes. The gateway log lists them. 'usher cluster status'
                shows whether the brokers are available, and 'usher host list' whether the hosts are up.
      - alertname: UsherWindowsExporterDown
        eval_time: 29m
        exp_alerts:
          - exp_labels: {job: gateways, host: win1, severity: warning}
            exp_annotations:
              summary: "The windows_exporter of host win1 cannot be read"
              description: >-
                Its sessions are estimated from connections, and its load is unknown. 'usher host check' shows why.

  - name: backups fail or are overdue
    interval: 5m
    input_series:
      - {series: 'usher_broker{instance="current", site="demo", broker="current"}', values: '1x340'}
      - {series: 'usher_backup_scheduled{instance="current"}', values: '1x340'}
      - {series: 'usher_backup_failed{instance="current"}', values: '0x340'}
      - {series: 'usher_backup_last_success_timestamp_seconds{instance="current"}', values: '0+300x340'}
      - {series: 'usher_broker{instance="old", site="demo", broker="old"}', values: '1x340'}
      - {series: 'usher_backup_scheduled{instance="old"}', values: '1x340'}
      - {series: 'usher_backup_failed{instance="old"}', values: '0x340'}
      - {series: 'usher_backup_last_success_timestamp_seconds{instance="old"}', values: '0x340'}
      - {series: 'usher_broker{instance="failing", site="demo", broker="failing"}', values: '1x340'}
      - {series: 'usher_backup_scheduled{instance="failing"}', values: '1x340'}
      - {series: 'usher_backup_failed{instance="failing"}', values: '1x340'}
      - {series: 'usher_backup_last_success_timestamp_seconds{instance="failing"}', values: '0+300x340'}
      - {series: 'usher_broker{instance="off", site="demo", broker="off"}', values: '1x340'}
      - {series: 'usher_backup_scheduled{instance="off"}', values: '0x340'}
      - {series: 'usher_backup_failed{instance="off"}', values: '0x340'}
      - {series: 'usher_backup_last_success_timestamp_seconds{instance="off"}', values: '0x340'}
    promql_expr_test:
      - expr: count by (broker) (ALERTS{alertname="UsherBackupMissing", alertstate="firing"})
        eval_time: 27h
        exp_samples:
          - {labels: '{broker="old"}', value: 1}
          - {labels: '{broker="failing"}', value: 1}

  - name: a critical condition lasts
    interval: 30s
    input_series:
      - {series: 'usher_condition{type="heap-full", severity="critical", subject="brokers/b1"}', values: '1x10'}
      - {series: 'usher_condition{type="redundancy", severity="advice", subject="site"}', values: '1x10'}
    promql_expr_test:
      - expr: count by (type) (ALERTS{alertname="UsherCriticalCondition", alertstate="firing"})
        eval_time: 2m
        exp_samples:
          - {labels: '{type="heap-full"}', value: 1}
