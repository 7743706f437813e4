/** The family interface for checking a node's configuration against its chain. */
@NullMarked
package dev.mallard.family.check;

import org.jspecify.annotations.NullMarked;
