"""The TokenBridge application."""
