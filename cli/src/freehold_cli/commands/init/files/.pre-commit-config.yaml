# Renders platform.yaml before each commit. To set it up, install pre-commit and run `pre-commit install`.
# If the output changes, the commit stops: add the output, and commit again.
repos:
  - repo: local
    hooks:
      - id: freehold-render
        name: freehold render
        entry: freehold render
        language: system
        files: ^(platform\.yaml|keys/.*|[^/]+/platform\.generated\.yaml)$
        pass_filenames: false
