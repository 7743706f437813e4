package dev.mallard.family.replace;

/** A family's operations for replacing a remote validator set after notice. */
public interface Replacements {}
