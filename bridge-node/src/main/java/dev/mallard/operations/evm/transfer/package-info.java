/**
 * Token lists, quotes, transfers, claims and delayed payouts on EVM chains.
 *
 * <p>A transfer locks a token on its origin chain and mints a wrapped token on the destination; a
 * return burns the wrapped token. A pause or a rate limit turns the payout into a delayed payout,
 * and cancelling that opens a claim for a refund. A sent transfer cannot be recalled, so quotes
 * check these conditions on both chains beforehand.
 */
@NullMarked
package dev.mallard.operations.evm.transfer;

import org.jspecify.annotations.NullMarked;
