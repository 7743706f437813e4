/** Parses the values that users type or paste: amounts, addresses, private keys, URLs and paths. */
@NullMarked
package dev.mallard.config.input;

import org.jspecify.annotations.NullMarked;
