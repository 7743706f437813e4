/** Token lists, quotes, transfers, claims and delayed payouts. */
@NullMarked
package dev.mallard.evm.transfer;

import org.jspecify.annotations.NullMarked;
