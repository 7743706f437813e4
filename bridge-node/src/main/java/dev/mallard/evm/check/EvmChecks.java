package dev.mallard.evm.check;

import dev.mallard.family.check.Checks;

/** The EVM operations for checking a node's configuration against its chain. */
public final class EvmChecks implements Checks {}
