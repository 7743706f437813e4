/** Runs the production EVM connector, follower and health checks against generated faults. */
@NullMarked
package dev.mallard.testnet.campaign;

import org.jspecify.annotations.NullMarked;
