/** The values that describe token routes. */
@NullMarked
package dev.mallard.bridge.family.model.route;

import org.jspecify.annotations.NullMarked;
