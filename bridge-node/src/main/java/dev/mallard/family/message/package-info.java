/** The family interface for finding and counting messages. */
@NullMarked
package dev.mallard.family.message;

import org.jspecify.annotations.NullMarked;
