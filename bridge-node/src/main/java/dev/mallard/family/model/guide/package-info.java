/** What a node shows of its chains' contracts: quotes, tokens, message details and governance. */
@NullMarked
package dev.mallard.family.model.guide;

import org.jspecify.annotations.NullMarked;
