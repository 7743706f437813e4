/** JSON-RPC endpoints of a model chain, and their faults. */
@NullMarked
package dev.mallard.testnet.campaign.rpc;

import org.jspecify.annotations.NullMarked;
