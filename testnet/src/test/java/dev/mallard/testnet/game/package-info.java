/**
 * A seeded game between forgers and the defenders of a bridge, on real EVM contracts. The forgers
 * are validators of the source chain, and forge deliveries on the destination chain.
 */
package dev.mallard.testnet.game;
