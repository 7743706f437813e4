/** The family interface for the data that a running node reads from the contracts. */
@NullMarked
package dev.mallard.family.node;

import org.jspecify.annotations.NullMarked;
