/** Bridge nodes and their chains in virtual time. */
@NullMarked
package dev.mallard.testnet.campaign.node;

import org.jspecify.annotations.NullMarked;
