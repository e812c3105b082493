"""The Claim resource, which gives each external object one owner. Independent of any kind."""
