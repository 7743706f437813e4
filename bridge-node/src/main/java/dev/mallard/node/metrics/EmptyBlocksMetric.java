package dev.mallard.node.metrics;

import java.util.function.BooleanSupplier;

/**
 * Reports whether the chain produces empty blocks, so that alerts can tell a halted chain from an
 * idle chain.
 */
public record EmptyBlocksMetric(BooleanSupplier hasEmptyBlocks) implements MetricSource {
  @Override
  public void writeTo(Samples samples) {
    samples.gauge(
        "mallard_chain_empty_blocks",
        "0 if the chain produces blocks only for transactions, else 1.",
        hasEmptyBlocks.getAsBoolean() ? 1 : 0);
  }
}
