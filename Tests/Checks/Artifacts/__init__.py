"""Checks the files that `./dev release` has built."""
