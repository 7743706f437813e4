// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Guarded} from "./Guarded.sol";

/// @title The Inbox's state
/// @notice Nodes read this state by storage slot, so its order is fixed. Add new variables only at the end.
abstract contract InboxStorage is Guarded {
    /// @dev The state of the stream from one chain. It is packed into two slots, because every delivery reads and writes
    /// them; the epoch is stored with the validator set (`table`). `isMarkedPaused` is set for a recovery as well as a
    /// pause.
    struct Source {
        address table;
        uint48 count;
        uint40 sequence;
        bool isMarkedPaused;
        bytes32 acc;
    }

    /// @dev The state of a source's stream after replacements of its validator set ([EPOCH-9]).
    /// @param count the entry count to which the latest rewind returns; `sequence` is the bundle that ends at that count
    /// @param voidUntil the highest index that was ever rewound
    struct Recovery {
        bool isUnwinding;
        uint48 count;
        uint40 sequence;
        uint48 voidUntil;
        uint32 replacements;
    }

    mapping(uint64 source => Source) internal sources;
    /// @dev The addresses at which a source's current and past validator sets are stored.
    mapping(uint64 source => mapping(uint64 epoch => address table)) internal tables;
    /// @notice The time, in seconds, until which a failed entry may be retried, by the entry's hash. It covers messages
    /// whose senders set `FLAG_KEEP`, and answers, which never expire.
    mapping(bytes32 entry => uint256 until) public kept;
    /// @notice The rewind state of a source's stream, and how often its validator set was replaced.
    mapping(uint64 source => Recovery) public recoveryOf;
    /// @notice The longest trusting period of a source's validator sets, in seconds.
    mapping(uint64 source => uint256) public tableSecondsMax;
    /// @notice Whether an entry, by its hash ([OUT-1]), was accepted and then rewound, and has not been delivered again.
    mapping(uint64 source => mapping(bytes32 entryHash => bool)) public isVoid;
    /// @dev The EIP-712 domain of each source whose attestations name its Outbox; zero for other sources.
    mapping(uint64 source => bytes32) internal domains;
    /// @dev The messages, by `_messageOf`, for which a failure or an expiry was reported to the sender.
    mapping(bytes32 message => bool) internal isRefunded;
}
