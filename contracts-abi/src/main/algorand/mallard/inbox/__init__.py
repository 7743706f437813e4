"""The Inbox application, where messages from other chains are accepted and executed."""
