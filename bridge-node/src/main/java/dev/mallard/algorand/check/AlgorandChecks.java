package dev.mallard.algorand.check;

import dev.mallard.family.check.Checks;

/** Algorand's operations for checking a node's configuration against its chain. */
public final class AlgorandChecks implements Checks {}
