/** The guardian's pause of the traffic with a chain, on any family. */
@NullMarked
package dev.mallard.operations.family.model.pause;

import org.jspecify.annotations.NullMarked;
