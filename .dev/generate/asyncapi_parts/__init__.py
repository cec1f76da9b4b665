"""The sections of the AsyncAPI documents, which asyncapi.py assembles."""
