package dev.mallard.family;

/** Plans one key's calls of the StakeRegistry, and sends nothing. */
public interface RegistryPlanner {}
