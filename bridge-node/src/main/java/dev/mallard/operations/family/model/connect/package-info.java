/** The facts that two chains need to connect. */
@NullMarked
package dev.mallard.operations.family.model.connect;

import org.jspecify.annotations.NullMarked;
