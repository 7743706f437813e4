/**
 * The compiled EVM contracts of every release: their code and sources, and how to recognize them.
 */
@NullMarked
package dev.mallard.bridge.evm.code;

import org.jspecify.annotations.NullMarked;
