"""Permissions of tenants: the objects that a resource touches, the allow-lists, and the consent of their owners."""
