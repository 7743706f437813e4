// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Guarded} from "./Guarded.sol";

/// @title The Inbox's state
/// @notice Nodes read it by slot, so its order is fixed: add only at the end.
abstract contract InboxStorage is Guarded {
    /// @dev Two slots, because every delivery reads and writes them all; the epoch is known to the table. The mark
    /// also stands for a recovery.
    struct Source {
        address table;
        uint48 count;
        uint40 sequence;
        bool isMarkedPaused;
        bytes32 acc;
    }

    /// @dev What replacements have left of a source's stream ([EPOCH-9]).
    /// @param count where the last rewind ends; `sequence` is the bundle that ends there
    /// @param voidUntil the highest index that was ever rewound
    struct Recovery {
        bool isUnwinding;
        uint48 count;
        uint40 sequence;
        uint48 voidUntil;
        uint32 replacements;
    }

    mapping(uint64 source => Source) internal sources;
    /// @dev The present ones and all before.
    mapping(uint64 source => mapping(uint64 epoch => address table)) internal tables;
    /// @notice Entries, by hash, that have failed and may run again, and until when, in seconds: messages whose senders
    /// want that, and answers, which don't end.
    mapping(bytes32 entry => uint256 until) public kept;
    /// @notice How far the stream of a source is rewound.
    mapping(uint64 source => Recovery) public recoveryOf;
    /// @notice The longest trusting period of a source's validator sets, in seconds.
    mapping(uint64 source => uint256) public tableSecondsMax;
    /// @notice Entries, by hash ([OUT-1]), that have run and were rewound, and that the source has not delivered again.
    mapping(uint64 source => mapping(bytes32 entryHash => bool)) public isVoid;
    /// @dev Of sources whose attestations name their Outbox.
    mapping(uint64 source => bytes32) internal domains;
    /// @dev Messages whose senders were told of a failure, by `_messageOf`.
    mapping(bytes32 message => bool) internal isRefunded;
}
