// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {EntryData} from "./EntryData.sol";
import {Notices} from "./Notices.sol";
import {SystemPayload} from "./SystemPayload.sol";
import {Entry, FLAG_SYSTEM} from "./Types.sol";

/// @title Compensates cancelled payouts once any account proves that they were genuine ([DLV-6])
/// @notice Only the chain that sent an entry can verify that it did. So a cancellation is sent back to that chain, where it
/// opens a claim. Settling the claim refunds a transfer, or resends an answer or a cancellation. A cancelled refund first
/// opens a claim on this chain, which requires proof of the original transfer, because the other chain also answers forged
/// transfers.
abstract contract Claims is Notices {
    /// @notice The value that a claimant must prove: the hash of an entry that this chain sent, or that entry's `refundOf`;
    /// zero if the claim is not open. `cause` is the hash of the other chain's entry that gave rise to the claim.
    mapping(uint64 chain => mapping(bytes32 cause => bytes32 subject)) public claims;
    /// @notice Whether an entry's payout was cancelled, and `sendCancellation` has yet to report that to the entry's source.
    mapping(uint64 chain => mapping(bytes32 cause => bool)) public isCancellationDeferred;

    event CancellationDeferred(uint64 indexed chain, bytes32 indexed cause);
    event ClaimOpened(uint64 indexed chain, bytes32 indexed cause, bytes32 subject);
    event Claimed(uint64 indexed chain, bytes32 indexed cause, uint64 index);

    error OnlyBridge(address caller);
    error NoSuchClaim(bytes32 cause);
    /// @notice The StakeRegistry has not recorded the accumulator at this index, or the entry was never sent.
    error NotProven(uint64 index);

    /// @notice Reports a cancelled payout. Only the TokenBridge may call.
    /// @param cause the hash of the entry that caused the payout
    /// @param refund the `SystemPayload.refundOf` value of the original transfer if the payout was a refund; otherwise zero
    function noteCancelled(uint64 chain, bytes32 cause, bytes32 refund) external {
        if (msg.sender != bridge) revert OnlyBridge(msg.sender);
        if (refund != 0) return _open(chain, cause, refund);
        if (!_isRateUsedUp(chain)) return _tellLimited(chain, SystemPayload.encodeCancellation(cause));
        // Defer instead of reverting: forgers could exhaust the rate limit with claims, and so block the cancellation.
        isCancellationDeferred[chain][cause] = true;
        emit CancellationDeferred(chain, cause);
    }

    /// @notice Sends a cancellation that was deferred by the rate limit on governance entries. Any account may call.
    function sendCancellation(uint64 chain, bytes32 cause) external {
        if (!isCancellationDeferred[chain][cause]) revert NoSuchClaim(cause);
        delete isCancellationDeferred[chain][cause];
        _tellLimited(chain, SystemPayload.encodeCancellation(cause));
    }

    /// @notice Opens a claim, because the other chain has cancelled the payout of an entry. Only the Inbox may call.
    function receiveCancellation(uint64 chain, bytes32 cause, bytes32 entryHash) external {
        _requireInbox();
        _open(chain, cause, entryHash);
    }

    /// @notice Closes a claim, given proof that this chain sent the entry. Only the Inbox may call, from `Inbox.claim`.
    /// @return isRefund whether the Inbox must now give the entry's sender a failure receipt
    function settleClaim(uint64 chain, bytes32 cause, Entry calldata e, bytes32 accBefore)
        external
        returns (bool isRefund)
    {
        _requireInbox();
        bytes32 hash = _requireSent(chain, e, accBefore);
        bytes32 subject = claims[chain][cause];
        delete claims[chain][cause];
        emit Claimed(chain, cause, e.index);
        if (e.sender == bridge && subject == SystemPayload.refundOf(e.index, e.payload)) {
            _tellLimited(chain, SystemPayload.encodeCancellation(cause));
            return false;
        }
        if (subject != hash) revert NoSuchClaim(cause);
        if (e.flags & FLAG_SYSTEM == 0) return true;
        uint8 kind = SystemPayload.kindOf(e.payload);
        if (kind != SystemPayload.ANSWER && kind != SystemPayload.CANCELLATION) revert NoSuchClaim(cause);
        _tellLimited(chain, e.payload);
    }

    function _open(uint64 chain, bytes32 cause, bytes32 subject) private {
        claims[chain][cause] = subject;
        emit ClaimOpened(chain, cause, subject);
    }

    function _requireSent(uint64 chain, Entry calldata e, bytes32 accBefore) private view returns (bytes32 hash) {
        hash = EntryData.hashOf(e, _source(), chain);
        if (EntryData.extend(accBefore, hash) != _notedAcc(chain, e.index)) revert NotProven(e.index);
    }

    function _source() internal view virtual returns (uint64);

    function _notedAcc(uint64 chain, uint64 count) internal view virtual returns (bytes32);
}
