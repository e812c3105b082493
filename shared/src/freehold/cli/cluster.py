"""Cluster access for CLI commands, with error messages that suggest a remedy."""

from __future__ import annotations

import asyncio
from collections.abc import Callable, Coroutine
from typing import Any, TypeVar

from pydantic import ValidationError

from freehold.cli import console
from freehold.kube.client import KubeClient
from freehold.kube.configuration import ConfigException
from freehold.kube.errors import ApiError, Forbidden, NotServed, Unauthorized

T = TypeVar("T")

_REMEDIES: tuple[tuple[type[ApiError], str], ...] = (
    (Forbidden, "ask your cluster administrator for access (the ClusterRole freehold-claims-view can read claims)"),
    (Unauthorized, "log in to the cluster again"),
    (NotServed, "install Freehold in this cluster, enable the kind in its chart values, or use another --context"),
    (ApiError, "check that kubectl can reach the cluster, and that --context and $KUBECONFIG are correct"),
)


def run_in_cluster(
    operation: Callable[[KubeClient], Coroutine[Any, Any, T]],
    context: str | None,
    *,
    reraise: type[ApiError] | tuple[()] = (),
    exit_code: int = console.EXIT_USAGE,
) -> T:
    """Run `operation` in a kubeconfig context. Print any error other than `reraise` and exit with `exit_code`."""

    async def run() -> T:
        async with KubeClient.from_environment(context) as kube:
            return await operation(kube)

    try:
        return asyncio.run(run())
    except reraise:
        raise
    except ConfigException as error:
        raise console.fail(
            f"{str(error).removesuffix('.')}; set $KUBECONFIG or use an existing --context", exit_code
        ) from error
    except ApiError as error:
        remedy = next(remedy for error_type, remedy in _REMEDIES if isinstance(error, error_type))
        raise console.fail(f"{error}; {remedy}", exit_code) from error
    except ValidationError as error:
        raise console.fail(
            "cannot read claims written by a newer Freehold; use the CLI version that matches the cluster", exit_code
        ) from error
