package dev.mallard.family.validator;

/** A family's operations for joining, leaving and listing the validator set. */
public interface Validators {}
