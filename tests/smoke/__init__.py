"""The lifecycle of every kind on real servers, which `make test` runs."""
