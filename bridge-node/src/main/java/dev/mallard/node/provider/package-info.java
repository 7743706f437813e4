/** The built-in chain families and ledgers, registered in the same way as plug-ins. */
@NullMarked
package dev.mallard.node.provider;

import org.jspecify.annotations.NullMarked;
