apiVersion: snowflake.freehold.dev/v1alpha1
kind: EmailNotificationIntegration
metadata:
  name: data-team
spec:
  name: DATA_TEAM_EMAIL
  # Each address must be the verified address of a user.
  # allowedRecipients: [anna@example.com, carl@example.com]
  # defaultRecipients: [anna@example.com]
  defaultSubject: Message from the data platform
  comment: Email to the data team
