/** Tests of the fault campaign. */
@NullMarked
package dev.mallard.testnet.campaign;

import org.jspecify.annotations.NullMarked;
