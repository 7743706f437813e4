/** Polls the bridge nodes of a running network for counters, timings and resource usage. */
@NullMarked
package dev.mallard.testnet.scenarios.demo.monitor;

import org.jspecify.annotations.NullMarked;
