/** The facts that two chains need to connect. */
@NullMarked
package dev.mallard.family.model.connect;

import org.jspecify.annotations.NullMarked;
