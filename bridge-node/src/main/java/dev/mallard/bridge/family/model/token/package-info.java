/** Tokens and their rate limits. */
@NullMarked
package dev.mallard.bridge.family.model.token;

import org.jspecify.annotations.NullMarked;
