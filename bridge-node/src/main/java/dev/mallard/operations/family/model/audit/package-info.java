/** The facts that an audit reads, and its report. */
@NullMarked
package dev.mallard.operations.family.model.audit;

import org.jspecify.annotations.NullMarked;
