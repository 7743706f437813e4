/** JMH microbenchmarks of a node's individual components. */
@NullMarked
package dev.mallard.testnet.bench.parts;

import org.jspecify.annotations.NullMarked;
