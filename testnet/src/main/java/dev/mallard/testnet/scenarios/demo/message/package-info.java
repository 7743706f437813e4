/**
 * The demo's messages between chains of any family, and their checks against the chains' blocks.
 */
@NullMarked
package dev.mallard.testnet.scenarios.demo.message;

import org.jspecify.annotations.NullMarked;
