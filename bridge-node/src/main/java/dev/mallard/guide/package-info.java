/**
 * The interface and data types through which the code for a chain family, such as EVM chains,
 * supplies information about its contracts, prices and governance.
 *
 * <p>The REST API, health checks and metrics use only these types, so they do not depend on a chain
 * family. The data is for display: nothing that a node signs depends on it.
 */
@NullMarked
package dev.mallard.guide;

import org.jspecify.annotations.NullMarked;
