/**
 * Compares what nodes report about messages with the chains' events, across outages and upgrades.
 */
package dev.mallard.testnet.convergence;
