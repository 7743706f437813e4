/** The constant properties and texts in which chain families differ. */
@NullMarked
package dev.mallard.operations.family.model.traits;

import org.jspecify.annotations.NullMarked;
