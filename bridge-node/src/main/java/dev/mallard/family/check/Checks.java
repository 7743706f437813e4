package dev.mallard.family.check;

/** A family's operations for checking a node's configuration against its chain. */
public interface Checks {}
