// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {StakeTable} from "./Types.sol";
import {EXECUTED, EXPIRED} from "./app/IMessageReceiver.sol";

/// @title What the contracts of two chains tell each other ([DLV-4], [EPOCH-1])
/// @notice Packed, so that nothing that may arrive can make its reading revert: it is well formed or it is refused.
///
/// Outcomes: `01`, first index (8), fees (16), then a byte for each entry.
/// Answer for a sender: `02`, index (8), outcome (1), sender (20), length of the answer (2), the answer, then the
/// payload that was sent.
/// Stake table: `03`, epoch (8), its end in seconds (8), u (12), r (12), then for each validator its stake (12) and its
/// key (20), ascending by key. It certifies what follows, so nothing follows it in a delivery.
/// Confirmation that a stake table was taken up: `04`, epoch (8).
/// Disturbance, which restarts a notice of replacement: `05`.
/// Cancellation of a payout: `06`, the hash of the entry that caused it (32).
/// Notice of replacement: `07`, then 1 if it is announced and 0 if it has ended.
library SystemPayload {
    uint8 internal constant OUTCOMES = 1;
    uint8 internal constant ANSWER = 2;
    uint8 internal constant TABLE = 3;
    uint8 internal constant CONFIRMATION = 4;
    uint8 internal constant DISTURBANCE = 5;
    uint8 internal constant CANCELLATION = 6;
    uint8 internal constant NOTICE = 7;
    uint256 private constant OUTCOMES_BYTES_MIN = 25;
    uint256 private constant ANSWER_HEAD_BYTES = 32;
    uint256 private constant TABLE_HEAD_BYTES = 41;
    uint256 private constant CONFIRMATION_BYTES = 9;
    uint256 private constant CANCELLATION_BYTES = 33;

    /// @notice The kind of a payload; 0 for one that is malformed or not known. A malformed table is still one: whoever
    /// certifies a stream ends a delivery there.
    function kindOf(bytes calldata payload) internal pure returns (uint8) {
        if (payload.length == 0) return 0;
        uint8 kind = uint8(payload[0]);
        if (kind == OUTCOMES && payload.length > OUTCOMES_BYTES_MIN) return kind;
        if (kind == ANSWER && _isAnswer(payload)) return kind;
        if (kind == TABLE) return kind;
        if (kind == CONFIRMATION && payload.length == CONFIRMATION_BYTES) return kind;
        if (kind == DISTURBANCE && payload.length == 1) return kind;
        if (kind == CANCELLATION && payload.length == CANCELLATION_BYTES) return kind;
        if (kind == NOTICE && payload.length == 2) return kind;
        return 0;
    }

    function encodeOutcomes(uint64 first, bytes memory outcomes, uint128 fees)
        internal
        pure
        returns (bytes memory)
    {
        return abi.encodePacked(OUTCOMES, first, fees, outcomes);
    }

    function decodeOutcomes(bytes calldata payload)
        internal
        pure
        returns (uint64 first, bytes calldata outcomes, uint128 fees)
    {
        // `kindOf` has seen to its length.
        assembly ("memory-safe") {
            first := shr(192, calldataload(add(payload.offset, 1)))
            fees := shr(128, calldataload(add(payload.offset, 9)))
            outcomes.offset := add(payload.offset, OUTCOMES_BYTES_MIN)
            outcomes.length := sub(payload.length, OUTCOMES_BYTES_MIN)
        }
    }

    /// It names an outcome that there is, and is as long as it says.
    function _isAnswer(bytes calldata payload) private pure returns (bool) {
        if (payload.length < ANSWER_HEAD_BYTES) return false;
        uint8 outcome = uint8(payload[9]);
        return outcome >= EXECUTED && outcome <= EXPIRED
            && payload.length - ANSWER_HEAD_BYTES >= uint16(bytes2(payload[30:ANSWER_HEAD_BYTES]));
    }

    /// @param answer shorter than 64 KiB
    function encodeAnswer(uint64 index, uint8 outcome, address sender, bytes memory answer, bytes calldata sent)
        internal
        pure
        returns (bytes memory)
    {
        return abi.encodePacked(ANSWER, index, outcome, sender, uint16(answer.length), answer, sent);
    }

    function decodeAnswer(bytes calldata payload)
        internal
        pure
        returns (uint64 index, uint8 outcome, address sender, bytes calldata answer, bytes calldata sent)
    {
        index = uint64(bytes8(payload[1:9]));
        outcome = uint8(payload[9]);
        sender = address(bytes20(payload[10:30]));
        uint256 end = ANSWER_HEAD_BYTES + uint16(bytes2(payload[30:ANSWER_HEAD_BYTES]));
        answer = payload[ANSWER_HEAD_BYTES:end];
        sent = payload[end:];
    }

    function encodeTable(StakeTable memory table) internal pure returns (bytes memory) {
        return abi.encodePacked(TABLE, table.epoch, table.end, table.u, table.r, table.rows);
    }

    /// @notice Returns the expiry in a payload of `encodeTable`, which follows the kind and the epoch.
    function endOfTable(bytes calldata payload) internal pure returns (uint64) {
        return uint64(uint136(bytes17(payload)));
    }

    /// @return table with no rows, which is never sound, if the payload is no table
    function decodeTable(bytes calldata payload) internal pure returns (StakeTable memory table) {
        bool hasHead = kindOf(payload) == TABLE && payload.length >= TABLE_HEAD_BYTES;
        if (!hasHead || (payload.length - TABLE_HEAD_BYTES) % 32 != 0) return table;
        uint256[] calldata rows;
        assembly ("memory-safe") {
            rows.offset := add(payload.offset, TABLE_HEAD_BYTES)
            rows.length := shr(5, sub(payload.length, TABLE_HEAD_BYTES))
        }
        table.epoch = uint64(bytes8(payload[1:9]));
        table.end = uint64(bytes8(payload[9:17]));
        table.u = uint96(bytes12(payload[17:29]));
        table.r = uint96(bytes12(payload[29:41]));
        table.rows = rows;
    }

    function encodeConfirmation(uint64 epoch) internal pure returns (bytes memory) {
        return abi.encodePacked(CONFIRMATION, epoch);
    }

    function decodeConfirmation(bytes calldata payload) internal pure returns (uint64 epoch) {
        return uint64(bytes8(payload[1:9]));
    }

    function encodeCancellation(bytes32 entryHash) internal pure returns (bytes memory) {
        return abi.encodePacked(CANCELLATION, entryHash);
    }

    function decodeCancellation(bytes calldata payload) internal pure returns (bytes32 entryHash) {
        return bytes32(payload[1:CANCELLATION_BYTES]);
    }

    /// @notice Names the refund of a message, by what its answer repeats.
    function refundOf(uint64 index, bytes memory sent) internal pure returns (bytes32) {
        return keccak256(abi.encode(index, keccak256(sent)));
    }
}
