/** The built-in chain families and ledgers, registered as any plug-in is. */
@NullMarked
package dev.mallard.provider;

import org.jspecify.annotations.NullMarked;
