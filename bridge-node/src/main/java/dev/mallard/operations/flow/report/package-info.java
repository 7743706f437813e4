/** Reads and reports what the read-only commands show about chains of any family. */
@NullMarked
package dev.mallard.operations.flow.report;

import org.jspecify.annotations.NullMarked;
