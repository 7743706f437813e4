package dev.mallard.algorand.replace;

import dev.mallard.family.replace.Replacements;

/** Algorand's operations for replacing a remote validator set after notice. */
public final class AlgorandReplacements implements Replacements {}
