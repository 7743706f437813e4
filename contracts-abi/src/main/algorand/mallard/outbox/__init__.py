"""The Outbox application, where messages leave Algorand."""
