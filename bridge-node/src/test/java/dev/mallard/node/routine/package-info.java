/** Tests of routine work. */
@NullMarked
package dev.mallard.node.routine;

import org.jspecify.annotations.NullMarked;
