/**
 * Checks the solvency and the pending governance of a connection.
 *
 * <p>A connection is solvent if each token's escrow equals its wrapped supply plus the amounts in
 * flight, and the TokenBridge's balance covers all that it owes. Two chains have no common clock,
 * so the audit reads one fixed block of each, chosen so that neither chain has executed an entry
 * that the other has not yet sent. It uses only the chains' RPC endpoints, so that holders need not
 * trust a bridge node.
 */
@NullMarked
package dev.mallard.operations.flow.audit;

import org.jspecify.annotations.NullMarked;
