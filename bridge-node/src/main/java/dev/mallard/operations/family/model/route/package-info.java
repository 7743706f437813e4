/** The values that describe token routes. */
@NullMarked
package dev.mallard.operations.family.model.route;

import org.jspecify.annotations.NullMarked;
