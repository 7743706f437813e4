/**
 * A light client for CometBFT: the validators' signatures prove which block is final, so that no
 * RPC needs to be believed about it. {@link dev.mallard.chain.cometbft.BlockVerifier} holds the
 * rules and has neither clock nor IO; what it has not passed is an {@code UntrustedBlock}. Rules
 * and names are those of CometBFT's light client specification.
 *
 * <p>{@link dev.mallard.chain.cometbft.AbciConnector} builds on it, for a chain without contracts.
 */
@NullMarked
package dev.mallard.chain.cometbft;

import org.jspecify.annotations.NullMarked;
