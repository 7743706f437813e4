/**
 * The contract state that a node displays: quotes, tokens, message details and governance. Nothing
 * that the node signs depends on it.
 */
@NullMarked
package dev.mallard.operations.family.model.guide;

import org.jspecify.annotations.NullMarked;
