package dev.mallard.family;

/** Plans one key's calls of the Inbox, and sends nothing. */
public interface InboxPlanner {}
