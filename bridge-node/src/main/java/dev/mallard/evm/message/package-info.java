/** Looks up, delivers and retries single messages from a user's account. */
@NullMarked
package dev.mallard.evm.message;

import org.jspecify.annotations.NullMarked;
