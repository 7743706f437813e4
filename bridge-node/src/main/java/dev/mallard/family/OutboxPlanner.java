package dev.mallard.family;

/** Plans one key's calls of the Outbox, and sends nothing. */
public interface OutboxPlanner {}
