/**
 * Looks up, delivers and retries single messages from a user's account.
 *
 * <p>Deliveries and retries are permissionless, so a user does not depend on the destination's
 * validators. A message's state is read from the chains. Bridge nodes supply only certified
 * bundles, and need not be trusted, because the Inbox verifies them.
 */
@NullMarked
package dev.mallard.operations.evm.message;

import org.jspecify.annotations.NullMarked;
