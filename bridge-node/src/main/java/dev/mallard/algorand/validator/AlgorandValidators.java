package dev.mallard.algorand.validator;

import dev.mallard.family.validator.Validators;

/** Algorand's operations for joining, leaving and listing the validator set. */
public final class AlgorandValidators implements Validators {}
