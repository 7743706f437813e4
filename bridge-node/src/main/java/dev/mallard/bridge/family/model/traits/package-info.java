/** The constant properties and texts in which chain families differ. */
@NullMarked
package dev.mallard.bridge.family.model.traits;

import org.jspecify.annotations.NullMarked;
