/**
 * The executor, through which every command and the watcher send. It records each transaction
 * before sending it, so that a repeated command finds it. Start with {@link
 * dev.mallard.operations.flow.send.Executor}.
 *
 * <p>A <i>guarded</i> step is one with permanent effects, or any step of a guarded plan, such as
 * the plans of {@code connect --wait}. A repeated command never simply sends its transaction again,
 * because the step's checks may no longer hold. The command first gives the recorded transaction
 * time to execute ({@code Tracker.await}), and then checks and plans the step again. If the
 * recorded transaction has executed after its command ended, the user is warned.
 *
 * <p>At most one of the recorded and the new transaction may execute. On an EVM chain, the new
 * transaction therefore outbids the recorded one under the same nonce, even if the chain node hides
 * its pool. If the recorded one is mined instead, the command stops. Where fees cannot rise, an
 * unchanged call is sent as recorded, and a changed call is refused while the pool shows the old
 * one. On Algorand, unchanged calls are sent as the recorded bytes, and changed calls are refused
 * until the old group expires, unless the command is a pause.
 */
@NullMarked
package dev.mallard.operations.flow.send;

import org.jspecify.annotations.NullMarked;
