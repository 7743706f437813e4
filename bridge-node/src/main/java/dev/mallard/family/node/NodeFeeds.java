package dev.mallard.family.node;

/** A family's operations for the data that a running node reads from the contracts. */
public interface NodeFeeds {}
