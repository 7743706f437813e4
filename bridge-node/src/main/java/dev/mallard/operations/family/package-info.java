/**
 * The interfaces through which commands and the REST API use a chain of any family, such as EVM or
 * Algorand. Start with {@link dev.mallard.operations.family.Family}. These interfaces are not
 * released API, so a family must be built into this module, and listed in {@code
 * META-INF/services/dev.mallard.operations.family.Family}.
 *
 * <p>A family implements the following:
 *
 * <ul>
 *   <li>{@code Family} and {@code ChainDescriptor} give its addresses, its chain file and its
 *       constant rules, and open a chain.
 *   <li>{@code Network} is a chain that needs no contracts yet. It serves probing, deployment,
 *       balances and payments.
 *   <li>{@code Deployment} is one opened chain with contracts. It supplies the ports below.
 *   <li>{@code OutboxPort}, {@code InboxPort}, {@code RegistryPort} and {@code TokenBridgePort}
 *       read the state of one contract each, and {@code RolePort} reads the administrator and the
 *       guardian.
 *   <li>{@code History} searches logs and blocks, and {@code Snapshot} reads one fixed block for an
 *       audit.
 *   <li>{@code Planner}, with one planner for each contract, describes an account's changes as
 *       plans, which a command shows before it runs them.
 *   <li>{@link dev.mallard.operations.flow.send.TransactionPort} signs, sends and finds
 *       transactions for the executor, and {@code Dispatch} builds them.
 * </ul>
 *
 * <p>Shared code never asks which family it has. Where families differ, use the first of these that
 * fits:
 *
 * <ol>
 *   <li>A method that does the work, and whose default does nothing or returns an empty result,
 *       such as {@code TokenBridgePort.requireCanRegister}.
 *   <li>An optional interface for a whole feature, such as {@code Deployment.routes}.
 *   <li>A quantity in {@code FamilyTraits}, such as the number of blocks that a chain node keeps.
 *   <li>A refusal in {@code FamilyTexts}, if it is needed before any chain is opened.
 * </ol>
 *
 * <p>The test {@code FamilyConformance} checks a family through these interfaces. It connects two
 * chains, delivers transfers, and checks limits, pauses, snapshots and claims. It does not complete
 * the replacement of a validator set, retry a failed message, change a price, or connect two
 * different families.
 */
@NullMarked
package dev.mallard.operations.family;

import org.jspecify.annotations.NullMarked;
