"""The admission checks that the webhook, the reconcilers and the CLI share."""
