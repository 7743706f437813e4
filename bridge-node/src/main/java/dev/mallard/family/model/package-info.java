/** The values that the ports of all chain families return. */
@NullMarked
package dev.mallard.family.model;

import org.jspecify.annotations.NullMarked;
