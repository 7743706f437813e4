/** What a node reads from EVM contracts, registered as a provider. */
@NullMarked
package dev.mallard.evm.node;

import org.jspecify.annotations.NullMarked;
