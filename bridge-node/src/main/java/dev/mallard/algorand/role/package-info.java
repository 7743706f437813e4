/** The administrator's and the guardian's roles on Algorand. */
@NullMarked
package dev.mallard.algorand.role;

import org.jspecify.annotations.NullMarked;
