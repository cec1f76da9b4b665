"""Tests of helm/ and k8s/ that need no cluster."""
