/** The connector for Algorand, which a node selects with {@code chain.family = "algorand"}. */
@NullMarked
package dev.mallard.chain.algorand;

import org.jspecify.annotations.NullMarked;
