// SPDX-License-Identifier: Apache-2.0
// solhint-disable-next-line compiler-version
pragma solidity >=0.8.20;

/// @title The view that the Gateway uses on an Outbox of version 2.2 or later
interface IGatewayOutbox {
    /// @notice Returns when the newest validator set of this chain that a destination is known to have expires, in seconds.
    function confirmedSetExpiry(uint64 destination) external view returns (uint256);
}
