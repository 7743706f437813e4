package dev.mallard.family;

/** Plans one key's calls of the TokenBridge, and sends nothing. */
public interface TokenPlanner {}
