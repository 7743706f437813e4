/**
 * A light client for CometBFT. The validators' signatures prove that a block is final, so no RPC
 * endpoint has to be trusted for finality. {@link dev.mallard.chain.cometbft.BlockVerifier} holds
 * the verification rules, and uses neither a clock nor I/O. A block that it has not verified is an
 * {@code UntrustedBlock}. Rules and names follow CometBFT's light client specification.
 *
 * <p>{@link dev.mallard.chain.cometbft.AbciConnector} uses the light client to connect a chain
 * without contracts.
 */
@NullMarked
package dev.mallard.chain.cometbft;

import org.jspecify.annotations.NullMarked;
