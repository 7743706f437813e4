/**
 * JMH microbenchmarks of a node's individual components. Each times one operation in isolation, so
 * that a change in a node's CPU cost can be traced to the component that caused it.
 */
@NullMarked
package dev.mallard.testnet.bench.parts;

import org.jspecify.annotations.NullMarked;
