/** Support for tests whose behaviour can be observed only in a separate process. */
@NullMarked
package dev.mallard.process;

import org.jspecify.annotations.NullMarked;
