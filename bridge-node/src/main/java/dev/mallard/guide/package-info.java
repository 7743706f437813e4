/** The port through which a chain family tells of contracts, prices and governance. */
@NullMarked
package dev.mallard.guide;

import org.jspecify.annotations.NullMarked;
