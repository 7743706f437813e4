/** The facts that an audit reads, and its report. */
@NullMarked
package dev.mallard.bridge.family.model.audit;

import org.jspecify.annotations.NullMarked;
