"""Conversion of an existing account, a Terraform state or a Permifrost file to manifests."""
