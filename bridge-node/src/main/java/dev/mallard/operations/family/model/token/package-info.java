/** Tokens and their rate limits. */
@NullMarked
package dev.mallard.operations.family.model.token;

import org.jspecify.annotations.NullMarked;
