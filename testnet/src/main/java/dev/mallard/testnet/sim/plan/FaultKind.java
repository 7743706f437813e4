package dev.mallard.testnet.sim.plan;

/** The kinds of fault that can be enabled or disabled for a generated run. */
enum FaultKind {
  LOSS,
  DUPLICATES,
  DISORDER,
  CRASHES,
  CRASHES_FOR_EVER,
  PARTITIONS,
  SLOW_LINKS,
  RPC,
  CHAIN_HALTS,
  DISK_FULL,
  DISK_READS,
  REORGS,
  POOL,
  BYZANTINE
}
