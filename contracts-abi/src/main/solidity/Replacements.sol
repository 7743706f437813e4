// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {EntryData} from "./EntryData.sol";
import {RemoteSets} from "./RemoteSets.sol";
import {SystemPayload} from "./SystemPayload.sol";
import {Entry, FLAG_SYSTEM, StakeTable} from "./Types.sol";
import {EXECUTED, FAILED} from "./app/IMessageReceiver.sol";

/// @title Lets the administrator replace a source's validator set, and rewind its stream ([EPOCH-8], [EPOCH-9])
abstract contract Replacements is RemoteSets {
    using EntryData for Entry;

    /// @dev The values of `phase`. Neither is zero, because the Istanbul build keeps `phase` in persistent storage, where
    /// overwriting a zero costs more gas.
    uint256 internal constant IDLE = 1;
    uint256 internal constant DELIVERING = 2;

    uint256 internal transient phase;

    /// @notice The administrator has replaced the validators of a source.
    event TableReplaced(uint64 indexed source, uint64 epoch);
    /// @notice A source's stream was rewound to `count`, and the entries after that count are void.
    event Unwound(uint64 indexed source, uint64 count, bytes32 acc);
    /// @notice An entry was skipped, because it had already been executed or refunded before a rewind.
    event EntryRepeated(uint64 indexed source, uint64 indexed index);

    /// @notice Only version 1 of the contracts raises this error.
    error TableStillCounts(uint256 end);
    /// @notice The stream must be rewound to this count first: see `unwind`.
    error Unwinding(uint64 count);
    error WrongAnchor(uint64 count, uint64 sequence);
    error WrongEntryHashes();
    error EntryIsVoid(bytes32 entryHash);
    /// @notice A validator set cannot be replaced during a delivery, because the outgoing set has certified the rest of that
    /// delivery, which would still execute.
    error InsideDelivery();

    /// @notice Returns whether a delivery is in progress in this transaction. Governance actions must not execute during one.
    function isDelivering() public view returns (bool) {
        return phase == DELIVERING;
    }

    /// @notice Installs a source's current validator set when its stream cannot deliver that set ([EPOCH-8]). The notice
    /// period of `Outbox.announceReplacement` must have passed. The new set also certifies entries that the source sent
    /// earlier.
    /// @param table the source's current validator set, encoded as for `addSource`
    function renewTable(uint64 source, bytes calldata table) external onlyAdmin {
        uint64 last = _epochOf(sources[source].table);
        if (_replace(source, table) <= last) revert UnsoundTable();
    }

    /// @notice Replaces a validator set like `renewTable`, to recover from a forgery. The set may be of any epoch, and the
    /// stream is rewound to its last genuine entry ([EPOCH-9]). Deliveries are refused until `unwind` has reached that
    /// entry.
    /// @param count the index of the last genuine entry; `sequence` is the number of its bundle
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

    /// @notice Removes the newest accepted entries from a stream that is being rewound, and marks them void. Any account may
    /// call.
    /// @param acc the accumulator before those entries
    /// @param entryHashes the hashes of those entries, in stream order ([OUT-1])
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

    /// @notice Reverts if an entry is void or its stream is being rewound. Callers check this before a deferred effect of
    /// the entry: a payout, a retry or a claim.
    function checkStanding(uint64 source, bytes32 entryHash) public view {
        _checkWound(source);
        if (isVoid[source][entryHash]) revert EntryIsVoid(entryHash);
    }

    function _checkWound(uint64 source) internal view {
        if (recoveryOf[source].isUnwinding) revert Unwinding(recoveryOf[source].count);
    }

    /// Returns the outcome that an entry already had before a rewind, or 0 if it must be executed now. Forgers may have
    /// delivered a copy of the entry, or a matching message that failed and was refunded. A validator set update always
    /// returns 0, because it can safely run twice.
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

    /// Returns a message's key in `isRefunded`. It covers exactly the fields by which an answer identifies the message.
    function _messageOf(uint64 source, Entry calldata e) internal pure returns (bytes32) {
        return keccak256(abi.encode(source, e.sender, SystemPayload.refundOf(e.index, e.payload)));
    }

    function _markPaused(uint64 source, bool mark) internal override {
        Source storage s = sources[source];
        s.isMarkedPaused = mark || recoveryOf[source].isUnwinding || recoveryOf[source].voidUntil > s.count;
    }
}
