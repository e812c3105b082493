# The released commits, oldest first. `make freeze` appends one; see README.md.
- {commit: 03426d96b1e7cc3657d368ce016a96d91c08abbc, version: 0.1.0, format: 1}
- {commit: a7042e72d70984fc38e0035464b9cba95c36f400, version: 0.1.0, format: 2}
- {commit: "5d209fe63a6a54dde7d50c3d6bb63800a546ae1d", version: 0.2.0, format: 3}
