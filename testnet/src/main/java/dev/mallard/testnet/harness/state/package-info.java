/** The plan of a local network, and the folder in which it records its processes. */
@NullMarked
package dev.mallard.testnet.harness.state;

import org.jspecify.annotations.NullMarked;
