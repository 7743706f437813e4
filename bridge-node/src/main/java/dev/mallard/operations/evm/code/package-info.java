/**
 * The compiled EVM contracts of every release: their code and sources, and how to recognize them.
 */
@NullMarked
package dev.mallard.operations.evm.code;

import org.jspecify.annotations.NullMarked;
