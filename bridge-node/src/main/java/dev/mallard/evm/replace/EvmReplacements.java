package dev.mallard.evm.replace;

import dev.mallard.family.replace.Replacements;

/** The EVM operations for replacing a remote validator set after notice. */
public final class EvmReplacements implements Replacements {}
