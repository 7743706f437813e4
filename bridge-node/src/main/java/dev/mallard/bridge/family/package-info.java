/** The interface through which commands and the REST API use a chain of any family. */
@NullMarked
package dev.mallard.bridge.family;

import org.jspecify.annotations.NullMarked;
