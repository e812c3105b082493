apiVersion: snowflake.freehold.dev/v1alpha1
kind: QueueNotificationIntegration
metadata:
  name: load-errors
spec:
  name: LOAD_ERRORS
  notificationProvider: AWS_SNS
  awsSNSTopicARN: arn:aws:sns:eu-central-1:123456789012:load-errors
  awsSNSRoleARN: arn:aws:iam::123456789012:role/snowflake-notifications
  comment: Errors of pipes and tasks
