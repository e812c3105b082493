"""`freehold claims takeover`: move the ownership of an account's objects from another installation to this one."""
