"""Helm commands that several tests share."""

from freehold_devstack.demo.base import SYSTEM_NAMESPACE

UNINSTALL = f"helm uninstall freehold --namespace {SYSTEM_NAMESPACE} --cascade foreground --wait=legacy"
"""Returns when every object of the release is gone.

Helm 4's default, `--wait=watcher`, treats an object that it has not yet seen as deleted. On a busy machine it then
returns early, or fails with "still exists" (`waitForDelete` in Helm's pkg/kube/statuswait.go).
"""
