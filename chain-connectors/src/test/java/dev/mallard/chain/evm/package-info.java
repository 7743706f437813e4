/**
 * Tests of the EVM connector against a real chain, both directly and through a faulty RPC proxy.
 */
@NullMarked
package dev.mallard.chain.evm;

import org.jspecify.annotations.NullMarked;
