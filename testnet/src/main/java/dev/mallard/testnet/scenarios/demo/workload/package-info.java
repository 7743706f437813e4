/** Sends a demo's transfers, and reads their outcomes from the chains. */
@NullMarked
package dev.mallard.testnet.scenarios.demo.workload;

import org.jspecify.annotations.NullMarked;
