// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Limit, RateLimit} from "../RateLimit.sol";
import {Replacements} from "../Replacements.sol";
import {RouteCustody} from "./RouteCustody.sol";
import {RouteLinks} from "./RouteLinks.sol";

/// @title A route's record of each transfer, and the payouts and refunds that wait
/// @notice `delayed`, `release`, `cancel` and their events have the signatures of the TokenBridge's. A payout is *void*
/// once a rewind has removed its entry or `cancelAll` has covered it. It then never pays, and the views omit it.
abstract contract RoutePayouts is RouteCustody, RouteLinks {
    using RateLimit for Limit;

    /// @notice A source goes from `Sent` to `Refunded`, and a destination from `Unknown` to `Paid` or `Rejected`.
    enum State {
        Unknown,
        Sent,
        Refunded,
        Paid,
        Rejected
    }

    /// @param payout the id of the transfer's waiting payout or refund; zero if none waits
    struct Record {
        State state;
        uint64 payout;
    }

    /// @param chain the chain whose entry caused the payout
    /// @param confirmedIn the `verifierTerm` in which it was confirmed
    /// @param readyAt when the rate limit's delay ends, in seconds
    /// @param index that entry's index in its stream
    /// @param replacements how often that chain's validator set had been replaced when the payout began to wait
    /// @param cause the hash of that entry
    struct Payout {
        address recipient;
        uint64 chain;
        uint32 confirmedIn;
        uint128 amount;
        uint40 readyAt;
        uint48 index;
        uint32 replacements;
        bytes32 cause;
        bytes32 transfer;
    }

    /// @notice Stands for the release time of a payout that only a verifier's confirmation can release.
    uint40 public constant AWAITS_VERIFIER = type(uint40).max;
    /// @notice The least gas with which another account than the recipient may release a payout.
    uint256 public constant RELEASE_GAS = 200_000;
    /// @notice The least gas for `releaseOrCancel`. The payment gets half, which is as much as an arrival can have.
    uint256 public constant REFUSAL_GAS = 2 * uint256(ARRIVAL_GAS_MAX);
    /// @notice The time from a payout's first recorded refusal until another account than its recipient may cancel it.
    uint256 public constant REFUSAL_SECONDS = 7 days;

    /// @notice The id of the newest payout that had to wait.
    /// @dev It shares the slot of `verifier`, which every waiting payout reads.
    uint56 public delayedCount;
    /// @dev Saves a release the read of `cancelledThrough`.
    bool private hasCancelledAll;
    mapping(bytes32 transfer => Record) internal recordOf;
    mapping(uint256 id => Payout) private payouts;
    /// @dev The newest id at the last `cancelAll`.
    mapping(uint64 other => uint64 id) private cancelledThrough;
    /// @notice When any EOA may cancel a payout that is still refused, in seconds; 0 until a refusal is recorded.
    mapping(uint256 id => uint256) public cancellableAt;

    event PayoutConfirmed(uint256 indexed id, bytes32 entryHash);
    event DelayedReleased(uint256 indexed id, address indexed recipient, address token, uint256 amount);
    event DelayedCancelled(uint256 indexed id, address indexed recipient, address token, uint256 amount);
    /// @notice The payouts and refunds that a chain has caused, and that wait with an id up to `lastId`, are void.
    event AllCancelled(uint64 indexed chain, uint256 lastId);
    event PayoutRefused(uint256 indexed id, uint256 cancellableAt);

    error NotDelayed(uint256 id);
    error PayoutVoid(uint256 id);
    error NotCancellable(uint256 id, uint256 cancellableAt);
    error NotReady(uint256 id, uint256 readyAt);
    error NotConfirmed(uint256 id);
    error StillWaiting(uint256 id);
    error IsRefund(uint256 id);
    error AboveLimit(uint64 chain, uint256 amount);
    error OnlyVerifier(address caller);
    error OnlyPlainAccount(address caller);
    error TooLittleGas(uint256 given, uint256 needed);

    /// @notice Returns the record of a transfer from or to this chain, by `TokenRoute.transferId`.
    function records(bytes32 transfer) external view returns (State state, uint64 payout) {
        Record storage record = recordOf[transfer];
        return (record.state, _waits(record.payout) ? record.payout : 0);
    }

    /// @notice Returns a waiting payout or refund. Its amount is zero if there is none.
    /// @return token_ zero for the native token
    /// @return readyAt when it may be released, in seconds, or `AWAITS_VERIFIER`
    /// @return recipient the account that it pays
    /// @return other the chain whose entry caused it
    /// @return amount in this chain's unit
    function delayed(uint256 id)
        external
        view
        returns (address token_, uint64 readyAt, address recipient, uint64 other, uint256 amount)
    {
        Payout storage payout = payouts[_waits(id) ? id : 0];
        return (token, _readyAt(payout), payout.recipient, payout.chain, payout.amount);
    }

    /// @notice Returns the hash of the entry that caused a waiting payout; zero if there is none.
    function causeOf(uint256 id) external view returns (bytes32) {
        return payouts[_waits(id) ? id : 0].cause;
    }

    /// @notice States that the entries which caused some waiting payouts are genuine. Only the verifier may call.
    /// @dev A payout with another cause is skipped: it has ended, or a reorg has given its id to another entry.
    /// @param ids the payouts; `entryHashes` has the hash of each one's entry
    function confirm(uint256[] calldata ids, bytes32[] calldata entryHashes) external {
        if (msg.sender != verifier) revert OnlyVerifier(msg.sender);
        for (uint256 i = 0; i < ids.length; ++i) {
            Payout storage payout = payouts[ids[i]];
            if (payout.amount == 0 || payout.cause != entryHashes[i]) continue;
            payout.confirmedIn = verifierTerm;
            emit PayoutConfirmed(ids[i], entryHashes[i]);
        }
    }

    /// @notice Pays a payout that is due. Any EOA may call. A contract may release only its own, so that no third party
    /// chooses the call stack in which a recipient is paid.
    function release(uint256 id) external {
        Payout storage payout = _due(id);
        (bytes32 transfer, address to, uint256 amount) = (payout.transfer, payout.recipient, payout.amount);
        if (msg.sender != to && msg.sender != address(this)) {
            _requirePlainAccount();
            _requireGas(RELEASE_GAS);
        }
        delete payouts[id];
        emit DelayedReleased(id, to, token, amount);
        _settle(transfer, to, amount);
    }

    /// @notice Like `release`, but if the token or the recipient refuses the payout, cancels it so that its transfer can be
    /// rejected. The recipient cancels at once. Any other EOA records the refusal, and cancels from `cancellableAt` on. The
    /// call needs `REFUSAL_GAS`. A refund cannot be cancelled this way.
    function releaseOrCancel(uint256 id) external {
        Payout storage payout = _due(id);
        bool isRecipient = msg.sender == payout.recipient;
        if (!isRecipient) _requirePlainAccount();
        _requireGas(REFUSAL_GAS);
        if (recordOf[payout.transfer].state == State.Sent) revert IsRefund(id);
        // solhint-disable-next-line no-empty-blocks
        try this.release{gas: gasleft() / 2}(id) {}
        catch {
            uint256 earliest = cancellableAt[id];
            if (isRecipient || (earliest != 0 && block.timestamp >= earliest)) return _cancel(id);
            if (earliest != 0) revert NotCancellable(id, earliest);
            // solhint-disable-next-line reentrancy
            cancellableAt[id] = block.timestamp + REFUSAL_SECONDS;
            emit PayoutRefused(id, block.timestamp + REFUSAL_SECONDS);
        }
    }

    /// @notice Drops a waiting payout. If its transfer was genuine, a rejection can then refund it. The issuer and the
    /// guardian may call, and any account once the payout is void.
    function cancel(uint256 id) external {
        if (payouts[id].amount == 0) revert NotDelayed(id);
        if (!_isGuardian(msg.sender) && !_isVoid(id)) revert OnlyGuardian(msg.sender);
        _cancel(id);
    }

    /// @notice Makes all waiting payouts and refunds that a chain has caused void, at a cost that does not grow with their
    /// number. The issuer and the guardian may call.
    function cancelAll(uint64 other) external {
        if (!_isGuardian(msg.sender)) revert OnlyGuardian(msg.sender);
        _link(other);
        (hasCancelledAll, cancelledThrough[other]) = (true, delayedCount);
        emit AllCancelled(other, delayedCount);
    }

    /// Records a transfer as refunded if this chain has sent it, and otherwise as paid. Then it pays.
    function _settle(bytes32 transfer, address to, uint256 amount) internal {
        Record storage record = recordOf[transfer];
        (record.state, record.payout) = (record.state == State.Sent ? State.Refunded : State.Paid, 0);
        _pay(to, amount);
    }

    /// Counts a payout against a chain's rate limit, and returns when it may be paid. `RateLimit` reads a capacity of zero as
    /// no limit, and shortens a wait to seven days. Both would let any amount through, so such a payout reverts instead.
    function _admit(uint64 other, uint256 amount) internal returns (uint256 readyAt) {
        Limit storage limit = limits[other];
        if ((amount > limit.capacity || amount > limit.room()) && verifier != address(0)) return AWAITS_VERIFIER;
        readyAt = limit.take(amount);
        if (limit.capacity == 0 || readyAt >= block.timestamp + RateLimit.WAIT_SECONDS_MAX) revert AboveLimit(other, amount);
    }

    /// Lets a payout wait. The current call must come from the Inbox, which appends the hash of its entry.
    function _delay(uint64 other, uint64 index, bytes32 transfer, address to, uint128 amount, uint256 readyAt)
        internal
        returns (uint64 id, uint256 releaseTime)
    {
        id = ++delayedCount;
        recordOf[transfer].payout = id;
        Payout storage payout = payouts[id];
        (payout.recipient, payout.chain) = (to, other);
        (payout.cause, payout.transfer) = (bytes32(msg.data[msg.data.length - 32:]), transfer);
        (,,,, uint32 replacements) = inbox.recoveryOf(other);
        (payout.amount, payout.readyAt, payout.index, payout.replacements) = (amount, uint40(readyAt), uint48(index), replacements);
        return (id, verifier == address(0) ? readyAt : AWAITS_VERIFIER);
    }

    /// Reverts if a transfer has a waiting payout, and cancels a void one.
    function _requireNoneWaits(uint256 id) internal {
        if (id == 0) return;
        if (!_isVoid(id)) revert StillWaiting(id);
        _cancel(id);
    }

    function _due(uint256 id) private view returns (Payout storage payout) {
        payout = payouts[id];
        if (payout.amount == 0) revert NotDelayed(id);
        if (linkWith[payout.chain].isPaused) revert IsPaused();
        (bool isVoid, bool isUnwinding, uint64 count) = _standingOf(id, payout);
        if (isVoid) revert PayoutVoid(id);
        if (isUnwinding) revert Replacements.Unwinding(count);
        uint256 readyAt = _readyAt(payout);
        if (readyAt == AWAITS_VERIFIER) revert NotConfirmed(id);
        if (readyAt > block.timestamp) revert NotReady(id, readyAt);
    }

    function _requirePlainAccount() private view {
        // solhint-disable-next-line avoid-tx-origin
        if (msg.sender != tx.origin || msg.sender.code.length != 0) revert OnlyPlainAccount(msg.sender);
    }

    function _requireGas(uint256 gasMin) private view {
        if (gasleft() < gasMin) revert TooLittleGas(gasleft(), gasMin);
    }

    function _cancel(uint256 id) private {
        Payout storage payout = payouts[id];
        recordOf[payout.transfer].payout = 0;
        emit DelayedCancelled(id, payout.recipient, token, payout.amount);
        delete payouts[id];
    }

    function _waits(uint256 id) private view returns (bool) {
        return payouts[id].amount != 0 && !_isVoid(id);
    }

    function _isVoid(uint256 id) private view returns (bool isVoid) {
        (isVoid,,) = _standingOf(id, payouts[id]);
    }

    /// `Inbox.isVoid` cannot decide, because forgers clear it by delivering the entry again. The Inbox keeps only the latest
    /// rewind's `count`, so after two replacements each index that was ever rewound counts as void.
    function _standingOf(uint256 id, Payout storage payout) private view returns (bool isVoid, bool isUnwinding, uint64 count) {
        (uint64 other, uint48 index, uint32 former) = (payout.chain, payout.index, payout.replacements);
        (uint48 voidUntil, uint32 replacements) = (0, 0);
        (isUnwinding, count,, voidUntil, replacements) = inbox.recoveryOf(other);
        isVoid = (hasCancelledAll && id <= cancelledThrough[other])
            || (replacements != former && index <= voidUntil && (index > count || replacements > former + 1));
    }

    function _readyAt(Payout storage payout) private view returns (uint40) {
        if (verifier == address(0)) return payout.readyAt;
        return payout.confirmedIn == verifierTerm ? 0 : AWAITS_VERIFIER;
    }
}
