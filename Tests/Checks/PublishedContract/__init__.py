"""Tests of Shared/AsyncAPI that need only the files."""
