/** Token lists, quotes, transfers, claims and delayed payouts on EVM chains. */
@NullMarked
package dev.mallard.evm.transfer;

import org.jspecify.annotations.NullMarked;
