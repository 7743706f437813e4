/** A model of an EVM chain with the bridge's contracts and a transaction pool. */
@NullMarked
package dev.mallard.testnet.campaign.chain;

import org.jspecify.annotations.NullMarked;
