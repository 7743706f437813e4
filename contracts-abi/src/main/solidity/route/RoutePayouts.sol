// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Limit, RateLimit} from "../RateLimit.sol";
import {RouteCustody} from "./RouteCustody.sol";
import {RouteLinks} from "./RouteLinks.sol";

/// @title A route's record of each transfer, and the payouts and refunds that wait
/// @notice `delayed`, `release`, `cancel` and their events have the signatures of the TokenBridge's.
abstract contract RoutePayouts is RouteLinks, RouteCustody {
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
    /// @param cause the hash of that entry
    struct Payout {
        address recipient;
        uint64 chain;
        uint32 confirmedIn;
        uint128 amount;
        uint40 readyAt;
        bytes32 cause;
        bytes32 transfer;
    }

    /// @notice Stands for the release time of a payout that only a verifier's confirmation can release.
    uint40 public constant AWAITS_VERIFIER = type(uint40).max;
    /// @notice The least gas with which another account than the recipient may release a payout.
    uint256 public constant RELEASE_GAS = 200_000;
    /// @notice The least gas for `releaseOrCancel`. The payment gets half, which is as much as an arrival can have.
    uint256 public constant REFUSAL_GAS = 2 * uint256(ARRIVAL_GAS_MAX);

    /// @notice The record of each transfer from or to this chain, by `TokenRoute.transferId`.
    mapping(bytes32 transfer => Record) public records;
    /// @notice The id of the newest payout that had to wait.
    uint64 public delayedCount;
    mapping(uint256 id => Payout) private payouts;

    event PayoutConfirmed(uint256 indexed id, bytes32 entryHash);
    event DelayedReleased(uint256 indexed id, address indexed recipient, address token, uint256 amount);
    event DelayedCancelled(uint256 indexed id, address indexed recipient, address token, uint256 amount);

    error NotDelayed(uint256 id);
    error NotReady(uint256 id, uint256 readyAt);
    error NotConfirmed(uint256 id);
    error StillWaiting(uint256 id);
    error IsRefund(uint256 id);
    error AboveLimit(uint64 chain, uint256 amount);
    error OnlyVerifier(address caller);
    error OnlyPlainAccount(address caller);
    error TooLittleGas(uint256 given, uint256 needed);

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
        Payout storage payout = payouts[id];
        return (token, _readyAt(payout), payout.recipient, payout.chain, payout.amount);
    }

    /// @notice Returns the hash of the entry that caused a waiting payout.
    function causeOf(uint256 id) external view returns (bytes32) {
        return payouts[id].cause;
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
        _checkDue(id);
        Payout memory payout = payouts[id];
        if (msg.sender != payout.recipient && msg.sender != address(this)) _checkThirdParty(RELEASE_GAS);
        delete payouts[id];
        emit DelayedReleased(id, payout.recipient, token, payout.amount);
        _settle(payout.transfer, payout.recipient, payout.amount);
    }

    /// @notice Like `release`, but cancels the payout if the token or the recipient refuses it, so that its transfer can be
    /// rejected. Any EOA may call, with `REFUSAL_GAS`. A refund cannot be cancelled this way.
    function releaseOrCancel(uint256 id) external {
        _checkDue(id);
        _checkThirdParty(REFUSAL_GAS);
        if (records[payouts[id].transfer].state == State.Sent) revert IsRefund(id);
        // solhint-disable-next-line no-empty-blocks
        try this.release{gas: gasleft() / 2}(id) {}
        catch {
            _cancel(id);
        }
    }

    /// @notice Drops a waiting payout. If its transfer was genuine, a rejection can then refund it. The issuer and the
    /// guardian may call, and any account once the payout's entry is void.
    function cancel(uint256 id) external {
        if (payouts[id].amount == 0) revert NotDelayed(id);
        if (!_isGuardian(msg.sender) && !_isVoid(id)) revert OnlyGuardian(msg.sender);
        _cancel(id);
    }

    /// Records a transfer as refunded if this chain has sent it, and otherwise as paid. Then it pays.
    function _settle(bytes32 transfer, address to, uint256 amount) internal {
        records[transfer] = Record(records[transfer].state == State.Sent ? State.Refunded : State.Paid, 0);
        _pay(to, amount);
    }

    /// Counts a payout against a chain's rate limit, and returns when it may be paid. `RateLimit` reads a capacity of zero as
    /// no limit, and shortens a wait to seven days. Both would let any amount through, so such a payout reverts instead.
    function _admit(uint64 other, uint256 amount) internal returns (uint256 readyAt) {
        Limit storage limit = limits[other];
        if (verifier != address(0) && amount > limit.room()) return AWAITS_VERIFIER;
        readyAt = limit.take(amount);
        if (limit.capacity == 0 || readyAt >= block.timestamp + RateLimit.WAIT_SECONDS_MAX) revert AboveLimit(other, amount);
    }

    /// Lets a payout wait. The current call must come from the Inbox, which appends the hash of its entry.
    function _delay(uint64 other, bytes32 transfer, address to, uint128 amount, uint256 readyAt)
        internal
        returns (uint64 id, uint256 releaseTime)
    {
        id = ++delayedCount;
        payouts[id] = Payout(to, other, 0, amount, uint40(readyAt), bytes32(msg.data[msg.data.length - 32:]), transfer);
        records[transfer].payout = id;
        return (id, _readyAt(payouts[id]));
    }

    /// Reverts if a transfer has a waiting payout, unless that came from a void entry, in which case it is cancelled.
    function _requireNoneWaits(bytes32 transfer) internal {
        uint256 id = records[transfer].payout;
        if (id == 0) return;
        if (!_isVoid(id)) revert StillWaiting(id);
        _cancel(id);
    }

    function _checkDue(uint256 id) private view {
        Payout storage payout = payouts[id];
        if (payout.amount == 0) revert NotDelayed(id);
        if (links[payout.chain].isPaused) revert IsPaused();
        uint256 readyAt = _readyAt(payout);
        if (readyAt == AWAITS_VERIFIER) revert NotConfirmed(id);
        if (readyAt > block.timestamp) revert NotReady(id, readyAt);
        inbox.checkStanding(payout.chain, payout.cause);
    }

    function _checkThirdParty(uint256 gasMin) private view {
        // solhint-disable-next-line avoid-tx-origin
        if (msg.sender != tx.origin || msg.sender.code.length != 0) revert OnlyPlainAccount(msg.sender);
        if (gasleft() < gasMin) revert TooLittleGas(gasleft(), gasMin);
    }

    function _cancel(uint256 id) private {
        Payout storage payout = payouts[id];
        records[payout.transfer].payout = 0;
        emit DelayedCancelled(id, payout.recipient, token, payout.amount);
        delete payouts[id];
    }

    function _isVoid(uint256 id) private view returns (bool) {
        return inbox.isVoid(payouts[id].chain, payouts[id].cause);
    }

    function _readyAt(Payout storage payout) private view returns (uint40) {
        if (verifier == address(0)) return payout.readyAt;
        return payout.confirmedIn == verifierTerm ? 0 : AWAITS_VERIFIER;
    }
}
