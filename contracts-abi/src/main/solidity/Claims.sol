// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {EntryData} from "./EntryData.sol";
import {Notices} from "./Notices.sol";
import {SystemPayload} from "./SystemPayload.sol";
import {Entry, FLAG_SYSTEM} from "./Types.sol";

/// @title What is owed for cancelled payouts, to any account that proves that they were genuine ([DLV-6])
/// @notice Only the chain that sent an entry knows that it did. So a cancellation goes back there, and opens a claim:
/// a transfer is refunded, an answer or cancellation is sent again. A cancelled refund opens a claim here first, for
/// its transfer: the other chain answers forged transfers too.
abstract contract Claims is Notices {
    /// @notice What must be proven for a claim: the hash of an entry sent from here, or its `refundOf`; zero if the
    /// claim is not open. `cause` is the hash of the entry, from the other chain, on which the claim rests.
    mapping(uint64 chain => mapping(bytes32 cause => bytes32 subject)) public claims;
    /// @notice Whether an entry's payout is cancelled, and its source has yet to be told with `sendCancellation`.
    mapping(uint64 chain => mapping(bytes32 cause => bool)) public isCancellationDeferred;

    event CancellationDeferred(uint64 indexed chain, bytes32 indexed cause);
    event ClaimOpened(uint64 indexed chain, bytes32 indexed cause, bytes32 subject);
    event Claimed(uint64 indexed chain, bytes32 indexed cause, uint64 index);

    error OnlyBridge(address caller);
    error NoSuchClaim(bytes32 cause);
    /// @notice The accumulator at this entry is not noted in the StakeRegistry, or the entry was never sent.
    error NotProven(uint64 index);

    /// @notice Reports a cancelled payout; for the TokenBridge.
    /// @param cause hash of the entry that brought it
    /// @param refund `SystemPayload.refundOf` the transfer, if the payout was a refund; else zero
    function noteCancelled(uint64 chain, bytes32 cause, bytes32 refund) external {
        if (msg.sender != bridge) revert OnlyBridge(msg.sender);
        if (refund != 0) return _open(chain, cause, refund);
        if (!_isRateUsedUp(chain)) return _tellLimited(chain, SystemPayload.encodeCancellation(cause));
        // Forgers can use up the rate with claims, and that must not save their payouts.
        isCancellationDeferred[chain][cause] = true;
        emit CancellationDeferred(chain, cause);
    }

    /// @notice Sends a cancellation that had no room when it was made. Permissionless.
    function sendCancellation(uint64 chain, bytes32 cause) external {
        if (!isCancellationDeferred[chain][cause]) revert NoSuchClaim(cause);
        delete isCancellationDeferred[chain][cause];
        _tellLimited(chain, SystemPayload.encodeCancellation(cause));
    }

    /// @notice Opens a claim, because the other chain has cancelled the payout of an entry; for the Inbox.
    function receiveCancellation(uint64 chain, bytes32 cause, bytes32 entryHash) external {
        _requireInbox();
        _open(chain, cause, entryHash);
    }

    /// @notice Closes a claim against proof that the entry was sent; for `Inbox.claim`.
    /// @return isRefund whether the entry's sender is owed a failure receipt now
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
