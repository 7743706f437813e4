package dev.mallard.family.connect;

/** A family's operations for connecting a chain to another. */
public interface Connections {}
