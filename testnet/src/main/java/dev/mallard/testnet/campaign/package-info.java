/**
 * The fault campaign: runs the production EVM connector, chain follower and health checks against
 * generated faults.
 *
 * <p>The simulator replaces these components, so it cannot find their bugs. Here they run in
 * virtual time against model chains behind faulty JSON-RPC endpoints. A seed fixes the whole
 * schedule of faults, so a failure can be replayed and shrunk.
 */
@NullMarked
package dev.mallard.testnet.campaign;

import org.jspecify.annotations.NullMarked;
