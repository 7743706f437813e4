// SPDX-License-Identifier: Apache-2.0
// solhint-disable-next-line compiler-version
pragma solidity >=0.8.20;

/// @title The views of the Outbox and the Inbox that the Gateway needs beside `IOutbox`
interface IGatewayBridge {
    /// @notice The Outbox's chain id.
    function source() external view returns (uint64);

    /// @notice Whether the Outbox, or the Inbox, is paused for a chain.
    function isPaused(uint64 chain) external view returns (bool);

    /// @notice When the Inbox's validator set of a chain expires; zero if that chain is not connected.
    function tableEnd(uint64 chain) external view returns (uint64);

    /// @notice Reverts while the Inbox is being rewound, or if the entry is void. An Inbox of version 1 lacks this function.
    function checkStanding(uint64 chain, bytes32 entryHash) external view;
}
