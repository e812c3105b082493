"""The validating admission webhook, which claims each object and denies a second owner."""
