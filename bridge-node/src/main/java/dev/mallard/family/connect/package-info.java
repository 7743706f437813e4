/** The family interface for connecting a chain to another. */
@NullMarked
package dev.mallard.family.connect;

import org.jspecify.annotations.NullMarked;
