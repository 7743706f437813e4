/**
 * The interface and data types through which a chain family supplies information about its
 * contracts, prices and governance.
 */
@NullMarked
package dev.mallard.guide;

import org.jspecify.annotations.NullMarked;
