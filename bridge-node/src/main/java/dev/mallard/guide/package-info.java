/**
 * The interface and data types through which a chain family supplies information about its
 * contracts, prices and governance.
 *
 * <p>The REST API, health checks and metrics use only these types, so they do not depend on a chain
 * family. The data is for display: nothing that a node signs depends on it.
 */
@NullMarked
package dev.mallard.guide;

import org.jspecify.annotations.NullMarked;
