package dev.mallard.family.message;

/** A family's operations for finding and counting messages. */
public interface Messages {}
