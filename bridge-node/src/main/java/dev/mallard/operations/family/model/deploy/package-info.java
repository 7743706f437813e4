/** The options and results of probing a chain and deploying the contracts. */
@NullMarked
package dev.mallard.operations.family.model.deploy;

import org.jspecify.annotations.NullMarked;
