/** The disturbances that a demo causes: node kills, partitions and validator set changes. */
@NullMarked
package dev.mallard.testnet.scenarios.demo.fault;

import org.jspecify.annotations.NullMarked;
