/**
 * A blocking client for the REST API of algod, Algorand's node. This package is internal and may
 * change in any release.
 */
@NullMarked
package dev.mallard.chain.algorand.internal.algod;

import org.jspecify.annotations.NullMarked;
