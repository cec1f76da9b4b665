"""Tests of the SQL that the services have run during other tests."""
