/**
 * A model of an EVM chain with the bridge's contracts and a transaction pool.
 *
 * <p>The model is the ground truth of a campaign run: RPC endpoints serve possibly faulty views of
 * it, and the checks compare each node with it. It runs no EVM and verifies no signatures, which
 * keeps a run fast.
 */
@NullMarked
package dev.mallard.testnet.campaign.chain;

import org.jspecify.annotations.NullMarked;
