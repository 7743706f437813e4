# Prometheus rules for `mallard watch`, scraped as the job "mallard-watch". docs/operate/WATCHER.md explains each kind of alert.
groups:
  - name: mallard-watch
    rules:
      - alert: MallardWatcherDown
        expr: up{job="mallard-watch"} == 0 or absent(up{job="mallard-watch"})
        for: 2m
        labels: { severity: page }
        annotations:
          summary: "The watcher {{ $labels.instance }} does not respond, so a forgery would go unnoticed."
          remedy: "Start it with the same data folder."

      - alert: MallardWatcherStalled
        expr: time() - mallard_watch_check_time_seconds > 300
        labels: { severity: page }
        annotations:
          summary: "The watcher {{ $labels.instance }} has not checked stream {{ $labels.stream }} for {{ $value | humanizeDuration }}."
          remedy: "Check its RPC endpoints and its disk."

      - alert: MallardWatcherCritical
        expr: mallard_watch_alerts{level="critical", kind!="webhook"} > 0
        labels: { severity: page }
        annotations:
          summary: "The watcher {{ $labels.instance }} reports: {{ $labels.kind }}."
          remedy: "Its log and /v1/watch give the details and the next step."

      - alert: MallardWatcherWarning
        expr: mallard_watch_alerts{level="warning"} > 0
        labels: { severity: ticket }
        annotations:
          summary: "The watcher {{ $labels.instance }} reports: {{ $labels.kind }}."
          remedy: "Its log and /v1/watch give the details and the next step."

      - alert: MallardWatcherWebhookFailing
        expr: mallard_watch_alerts{kind="webhook"} > 0
        labels: { severity: page }
        annotations:
          summary: "The webhook of the watcher {{ $labels.instance }} does not accept its alerts."
          remedy: "Read its alerts at /v1/watch. Its log gives the error; check the repair with `mallard watch --test-alert`."

      - alert: MallardWatcherWebhookBacklog
        expr: mallard_watch_webhook_queued > 0
        for: 5m
        labels: { severity: ticket }
        annotations:
          summary: "Notifications of the watcher {{ $labels.instance }} are waiting for its webhook."
          remedy: "Check its log, and the receiver's rate limit."
