/**
 * The options and results of checking whether a chain can run a bridge, and of deploying the
 * contracts.
 */
@NullMarked
package dev.mallard.operations.family.model.deploy;

import org.jspecify.annotations.NullMarked;
