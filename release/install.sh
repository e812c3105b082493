#!/bin/sh
# Used by the Dockerfile. `install.sh MEMBER [./shared]` installs a package of the repository, optionally the shared library, and
# the bill of materials into /ours. The image copies /ours over the virtual environment.
set -eu

member=$1
shift
uv pip install --no-deps --prefix /ours "./$member" "$@"
rm -f /ours/.lock "$VIRTUAL_ENV/.lock" # uv makes these world-writable
$COMPILE -s /ours -p "$VIRTUAL_ENV" /ours/lib
PYTHONPATH=$(echo /ours/lib/*/site-packages) "$VIRTUAL_ENV/bin/python" release/sbom.py "freehold-$member" > /ours/sbom.cdx.json
