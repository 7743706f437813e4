/** The family interface for writing a new node's configuration. */
@NullMarked
package dev.mallard.family.setup;

import org.jspecify.annotations.NullMarked;
