/** The family interface for sending tokens, and for following a transfer to its payout. */
@NullMarked
package dev.mallard.family.transfer;

import org.jspecify.annotations.NullMarked;
