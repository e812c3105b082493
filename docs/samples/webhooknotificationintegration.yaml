apiVersion: snowflake.freehold.dev/v1alpha1
kind: WebhookNotificationIntegration
metadata:
  name: on-call
spec:
  name: ON_CALL
  webhookURL: https://events.pagerduty.com/v2/enqueue
  webhookSecretRef: {name: rates-api-key}
  webhookBodyTemplate: |
    {"routing_key": "SNOWFLAKE_WEBHOOK_SECRET", "event_action": "trigger",
     "payload": {"summary": "SNOWFLAKE_WEBHOOK_MESSAGE", "source": "Snowflake", "severity": "error"}}
  webhookHeaders: {Content-Type: application/json}
  comment: Pages the engineer on call
