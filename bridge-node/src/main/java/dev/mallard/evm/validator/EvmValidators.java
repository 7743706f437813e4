package dev.mallard.evm.validator;

import dev.mallard.family.validator.Validators;

/** The EVM operations for joining, leaving and listing the validator set. */
public final class EvmValidators implements Validators {}
