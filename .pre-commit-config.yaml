# Optional checks of the staged files. `make lint` runs all checks.
# The hooks use the ruff version of requirements.lock, so create .venv first:
#
#   make install
#   .venv/bin/uv tool install pre-commit
#   pre-commit install
repos:
  - repo: local
    hooks:
      - id: ruff-check
        name: ruff check
        entry: .venv/bin/ruff check --force-exclude
        language: system
        types_or: [python, pyi]
        require_serial: true
      - id: ruff-format
        name: ruff format
        entry: .venv/bin/ruff format --force-exclude
        language: system
        types_or: [python, pyi, markdown]
        require_serial: true
      - id: conflict-markers
        name: no merge conflict markers
        entry: '^(<{7}|>{7}) '
        language: pygrep
        types: [text]
      - id: private-keys
        name: no private keys
        # A PEM header alone is allowed, because messages and tests contain it.
        entry: '-----BEGIN [A-Z ]*PRIVATE KEY-----(\s|\\n)+([A-Za-z0-9+/]{60}|Proc-Type:)'
        args: [--multiline]
        language: pygrep
        types: [text]
