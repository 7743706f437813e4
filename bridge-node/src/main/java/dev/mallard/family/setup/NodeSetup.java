package dev.mallard.family.setup;

/** A family's operations for writing a new node's configuration. */
public interface NodeSetup {}
