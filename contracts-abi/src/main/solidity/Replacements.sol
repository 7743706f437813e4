// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {EntryData} from "./EntryData.sol";
import {RemoteSets} from "./RemoteSets.sol";
import {SystemPayload} from "./SystemPayload.sol";
import {Entry, FLAG_SYSTEM, StakeTable} from "./Types.sol";
import {EXECUTED, FAILED} from "./app/IMessageReceiver.sol";

/// @title How the administrator replaces a source's validator set, and rewinds its stream ([EPOCH-8], [EPOCH-9])
abstract contract Replacements is RemoteSets {
    using EntryData for Entry;

    /// @dev Values of `phase`. Neither is zero, because the older build keeps it in storage.
    uint256 internal constant IDLE = 1;
    uint256 internal constant DELIVERING = 2;

    uint256 internal transient phase;

    /// @notice The administrator has replaced the validators of a source.
    event TableReplaced(uint64 indexed source, uint64 epoch);
    /// @notice The entries behind a count are void.
    event Unwound(uint64 indexed source, uint64 count, bytes32 acc);
    /// @notice An entry had run or was refunded before a rewind, and is passed over.
    event EntryRepeated(uint64 indexed source, uint64 indexed index);

    /// @notice Raised by version 1 only.
    error TableStillCounts(uint256 end);
    /// @notice The stream must be rewound to this count first: see `unwind`.
    error Unwinding(uint64 count);
    error WrongAnchor(uint64 count, uint64 sequence);
    error WrongEntryHashes();
    error EntryIsVoid(bytes32 entryHash);
    /// @notice The validators who certified a delivery choose what follows in it, so they must not be replaced within it.
    error InsideDelivery();

    /// @notice Whether the caller runs inside a delivery. Governance must not execute there.
    function isDelivering() public view returns (bool) {
        return phase == DELIVERING;
    }

    /// @notice Names the present validators of a source whose stream cannot bring them ([EPOCH-8]), once the notice of
    /// `Outbox.announceReplacement` has passed. They certify what the source had sent before, too.
    /// @param table as for `addSource`, of that chain's present epoch
    function renewTable(uint64 source, bytes calldata table) external onlyAdmin {
        uint64 last = _epochOf(sources[source].table);
        if (_replace(source, table) <= last) revert UnsoundTable();
    }

    /// @notice As `renewTable`, after a forgery: the table may be of any epoch, and the stream goes back to its last genuine
    /// entry ([EPOCH-9]). Nothing is delivered until `unwind` has got there.
    /// @param count of that entry; `sequence` is its bundle
    function reanchor(uint64 source, bytes calldata table, uint64 count, uint64 sequence) external onlyAdmin {
        _replace(source, table);
        Source storage s = sources[source];
        if (count > s.count || sequence > count || sequence > type(uint40).max) revert WrongAnchor(count, sequence);
        Recovery storage r = recoveryOf[source];
        (r.isUnwinding, r.count, r.sequence) = (true, uint48(count), uint40(sequence));
        if (s.count > r.voidUntil) r.voidUntil = s.count;
        s.isMarkedPaused = true;
        _rewind(source, s.count, s.acc);
    }

    /// @notice Takes the newest accepted entries off a stream that is being rewound, and makes them void. Permissionless.
    /// @param acc the accumulator before them
    /// @param entryHashes in their order ([OUT-1])
    function unwind(uint64 source, bytes32 acc, bytes32[] calldata entryHashes) external {
        Source storage s = sources[source];
        Recovery storage r = recoveryOf[source];
        if (!r.isUnwinding || r.count + entryHashes.length > s.count) revert WrongEntryHashes();
        bytes32 last = acc;
        for (uint256 i = 0; i < entryHashes.length; i++) {
            last = EntryData.extend(last, entryHashes[i]);
            isVoid[source][entryHashes[i]] = true;
        }
        if (last != s.acc) revert WrongEntryHashes();
        _rewind(source, s.count - uint48(entryHashes.length), acc);
    }

    function _rewind(uint64 source, uint48 count, bytes32 acc) private {
        Source storage s = sources[source];
        Recovery storage r = recoveryOf[source];
        (s.count, s.acc) = (count, acc);
        if (count == r.count) (r.isUnwinding, s.sequence) = (false, r.sequence);
        emit Unwound(source, count, acc);
    }

    function _replace(uint64 source, bytes calldata table) private returns (uint64 epoch) {
        if (sources[source].table == address(0)) revert UnknownSource(source);
        if (isDelivering()) revert InsideDelivery();
        outbox.endNotice(source);
        StakeTable memory next = SystemPayload.decodeTable(table);
        if (!_takeUp(source, next)) revert UnsoundTable();
        if (next.end < block.timestamp) revert TableEnded(next.end);
        recoveryOf[source].replacements++;
        emit TableReplaced(source, next.epoch);
        outbox.sendSystem(source, SystemPayload.encodeConfirmation(next.epoch));
        return next.epoch;
    }

    /// @notice Reverts unless what an entry has left behind may still take effect: a payout, a retry, a claim.
    function checkStanding(uint64 source, bytes32 entryHash) public view {
        _checkWound(source);
        if (isVoid[source][entryHash]) revert EntryIsVoid(entryHash);
    }

    function _checkWound(uint64 source) internal view {
        if (recoveryOf[source].isUnwinding) revert Unwinding(recoveryOf[source].count);
    }

    /// What became of an entry before a rewind; 0 if it has yet to run. Forgers may have copied it, or a message like it that
    /// failed and was refunded. A validator set update can safely run twice.
    function _formerOutcome(uint64 source, Entry calldata e, bytes32 hash) internal returns (uint8 outcome) {
        if (isVoid[source][hash]) {
            delete isVoid[source][hash];
            outcome = EXECUTED;
        }
        if (e.flagsOf() & FLAG_SYSTEM == 0) {
            if (isRefunded[_messageOf(source, e)]) outcome = FAILED;
        } else if (SystemPayload.kindOf(e.payloadOf()) == SystemPayload.TABLE) {
            return 0;
        }
        if (outcome != 0) emit EntryRepeated(source, e.index);
    }

    /// All that an answer says of a message.
    function _messageOf(uint64 source, Entry calldata e) internal pure returns (bytes32) {
        return keccak256(abi.encode(source, e.sender, SystemPayload.refundOf(e.index, e.payload)));
    }

    function _markPaused(uint64 source, bool mark) internal override {
        Source storage s = sources[source];
        s.isMarkedPaused = mark || recoveryOf[source].isUnwinding || recoveryOf[source].voidUntil > s.count;
    }
}
