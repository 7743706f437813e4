/** Installs and links ERC-7786 gateways, and reads their pending messages. */
@NullMarked
package dev.mallard.evm.gateway;

import org.jspecify.annotations.NullMarked;
