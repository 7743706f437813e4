/** Reads and reports what the read-only commands show about EVM chains. */
@NullMarked
package dev.mallard.operations.evm.report;

import org.jspecify.annotations.NullMarked;
