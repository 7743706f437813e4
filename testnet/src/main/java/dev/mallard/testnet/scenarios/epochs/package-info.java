/**
 * Changes the validator sets of a running local network, and reads the resulting epochs. Changes go
 * through the same contract calls that operators use, and results are read from the chains' logs,
 * so that they do not depend on what a bridge node reports.
 */
@NullMarked
package dev.mallard.testnet.scenarios.epochs;

import org.jspecify.annotations.NullMarked;
