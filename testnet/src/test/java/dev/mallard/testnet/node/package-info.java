/** Tests running nodes: their routine work, their reloads and what their API reports. */
@NullMarked
package dev.mallard.testnet.node;

import org.jspecify.annotations.NullMarked;
