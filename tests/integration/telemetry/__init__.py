"""Tests of the processes' metrics, traces and logs."""
