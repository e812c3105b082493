#!/bin/sh
# A step of the Dockerfile: `install.sh MEMBER [./shared]` installs a member of the workspace, the library if it is named,
# and the bill of materials into /ours, which the image lays over the virtual environment.
set -eu

member=$1
shift
uv pip install --no-deps --prefix /ours "./$member" "$@"
rm -f /ours/.lock "$VIRTUAL_ENV/.lock" # uv lets everybody write to these
$COMPILE -s /ours -p "$VIRTUAL_ENV" /ours/lib
PYTHONPATH=$(echo /ours/lib/*/site-packages) "$VIRTUAL_ENV/bin/python" release/sbom.py "freehold-$member" > /ours/sbom.cdx.json
