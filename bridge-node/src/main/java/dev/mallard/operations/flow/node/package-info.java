/** Opens and reads the deployments that a node's configuration names. */
@NullMarked
package dev.mallard.operations.flow.node;

import org.jspecify.annotations.NullMarked;
