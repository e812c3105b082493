"""An S3 server with one bucket. SeaweedFS runs next to the control plane, so it survives the loss of any node."""

import json
from http import HTTPStatus

import urllib3

from freehold_devstack.build import conda
from freehold_devstack.cluster.cluster import Cluster
from freehold_devstack.cluster.node import HUB_ADDRESS
from freehold_devstack.cluster.state import Component

COMPONENT = "seaweedfs"
"""Name of the server among an instance's components."""

ENDPOINT = f"http://{HUB_ADDRESS}:8333"
BUCKET = "backups"
ACCESS_KEY_ID, SECRET_ACCESS_KEY = "devstack", "devstack-secret"

_BUCKET_URL = f"http://{HUB_ADDRESS}:8888/buckets/{BUCKET}"
"""The bucket in SeaweedFS's file API, which needs no signature."""

_WITH_PRIVATE_TMP = 'exec 3<"$0" && mount --bind "$1" /tmp && shift && exec /proc/self/fd/3 "$@"'
"""Runs a program with a folder as its /tmp. SeaweedFS has sockets with fixed names there, which would connect the
servers of different instances. The program is opened first, because it may be in /tmp itself.
"""


def start(cluster: Cluster) -> None:
    """Start the server, and create the bucket.

    Raises:
        DevstackError: SeaweedFS could not be installed or did not start.
    """
    folder = cluster.state.directory / COMPONENT
    folder.mkdir()
    credentials = {"accessKey": ACCESS_KEY_ID, "secretKey": SECRET_ACCESS_KEY}
    identity = {"name": ACCESS_KEY_ID, "credentials": [credentials], "actions": ["Read", "Write", "List"]}
    (folder / "s3.json").write_text(json.dumps({"identities": [identity]}))
    command = (
        *("unshare", "--mount", "--", "sh", "-c", _WITH_PRIVATE_TMP, str(conda.SEAWEEDFS.ensure() / "bin/weed")),
        *(str(folder), "server", "-dir=/tmp", f"-ip={HUB_ADDRESS}", "-s3", "-s3.config=/tmp/s3.json"),
        *("-master.telemetry=false", "-master.volumeSizeLimitMB=256", "-volume.max=64"),
    )
    cluster.supervise(Component(COMPONENT, command))

    def create_bucket() -> bool:
        try:
            with cluster.enter_network(), urllib3.PoolManager(retries=False, timeout=10) as http:
                http.request("GET", ENDPOINT)
                return http.request("POST", f"{_BUCKET_URL}/").status == HTTPStatus.CREATED
        except urllib3.exceptions.HTTPError:
            return False

    cluster.wait_for(create_bucket, "SeaweedFS to start", COMPONENT)


def list_objects(cluster: Cluster, folder: str) -> dict[str, str]:
    """Return the modification time of each object below a folder of the bucket, by key."""
    with cluster.enter_network(), urllib3.PoolManager(headers={"Accept": "application/json"}) as http:
        response = http.request("GET", f"{_BUCKET_URL}/{folder}/", fields={"limit": "10000"})
    objects: dict[str, str] = {}
    for entry in () if response.status == HTTPStatus.NOT_FOUND else response.json()["Entries"] or ():
        key = entry["FullPath"].removeprefix(f"/buckets/{BUCKET}/")
        is_folder = entry["Mode"] >> 31  # Go's fs.ModeDir
        objects |= list_objects(cluster, key) if is_folder else {key: entry["Mtime"]}
    return objects
