/**
 * Runs demos, attacks and benchmarks, and cleans up after them. The sub-packages hold the demos,
 * the attacks, and the changes of validators that they use.
 */
@NullMarked
package dev.mallard.testnet.scenarios;

import org.jspecify.annotations.NullMarked;
