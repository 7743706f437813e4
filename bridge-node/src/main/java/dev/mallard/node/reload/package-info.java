/** The means by which a running node adopts a changed configuration. */
@NullMarked
package dev.mallard.node.reload;

import org.jspecify.annotations.NullMarked;
