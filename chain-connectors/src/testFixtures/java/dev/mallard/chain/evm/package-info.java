/** Tests of the EVM connector, and the real chain that they share with other modules. */
@NullMarked
package dev.mallard.chain.evm;

import org.jspecify.annotations.NullMarked;
