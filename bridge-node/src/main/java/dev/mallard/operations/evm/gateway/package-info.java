/**
 * Installs and links ERC-7786 gateways, and reads their pending messages.
 *
 * <p>A link between two gateways is permanent, so each gateway is verified first. Its CREATE2
 * address proves that it was deployed from a Mallard release's code for the chain's Outbox.
 */
@NullMarked
package dev.mallard.operations.evm.gateway;

import org.jspecify.annotations.NullMarked;
