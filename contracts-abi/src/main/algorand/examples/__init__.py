"""Example applications that send and receive messages."""
