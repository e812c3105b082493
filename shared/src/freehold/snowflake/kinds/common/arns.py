"""Regular expressions for the Amazon Resource Names (ARNs) that Snowflake accepts.

Source: "Amazon Resource Names (ARNs)" in the AWS General Reference. Partitions include aws, aws-cn and aws-us-gov.
"""

_PARTITION = r"^arn:aws(-[a-z]+)*"
_ACCOUNT = "[0-9]{12}"
_REGION = "[a-z0-9-]"

ROLE = rf"{_PARTITION}:iam::{_ACCOUNT}:role/[\w+=,.@/-]+$"
TOPIC = rf"{_PARTITION}:sns:{_REGION}+:{_ACCOUNT}:[A-Za-z0-9_.-]+$"
ACCESS_POINT = rf"{_PARTITION}:s3:{_REGION}*:{_ACCOUNT}:accesspoint[:/][a-z0-9.-]+$"


def is_generated_external_id(external_id: str) -> bool:
    """Return True for an external ID that Snowflake has generated, such as `AB12345_SFCRole=2_x`."""
    return "_SFCRole=" in external_id
