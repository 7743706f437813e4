/** A delivery from a user's account, and the nodes that supply its bundles. */
@NullMarked
package dev.mallard.operations.family.model.deliver;

import org.jspecify.annotations.NullMarked;
