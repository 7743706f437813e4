/** The protocols under test: Mallard, the baselines of the Picsou paper, and Kafka. */
@NullMarked
package dev.mallard.testnet.bench.contender;

import org.jspecify.annotations.NullMarked;
