/**
 * Tests of the message and byte counts that {@code ScaleRun} measures, which are the same on every
 * machine.
 */
@org.jspecify.annotations.NullMarked
package dev.mallard.testnet.sim.scale;
