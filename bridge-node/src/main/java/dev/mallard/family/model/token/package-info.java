/** Tokens and their rate limits. */
@NullMarked
package dev.mallard.family.model.token;

import org.jspecify.annotations.NullMarked;
