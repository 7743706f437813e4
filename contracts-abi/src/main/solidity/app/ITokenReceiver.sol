// SPDX-License-Identifier: Apache-2.0
pragma solidity >=0.8.20;

/// @title What takes tokens together with a call
interface ITokenReceiver {
    /// @notice Called by the TokenBridge after the tokens have arrived, if their sender gave gas for it. A revert, or
    /// any other answer, sends them back: a contract that takes every call and knows nothing of tokens would keep them
    /// for ever.
    /// @dev Any account can call this: trust only the TokenBridge.
    /// @param token the token's address here; zero for the native coin, which has come before the call and not with it
    /// @param amount what has arrived
    /// @param source chain that it came from
    /// @param sender who sent it there
    /// @param data what the sender wants to be done; may be empty
    /// @return this function's selector
    function onTokenReceived(address token, uint256 amount, uint64 source, address sender, bytes calldata data)
        external
        returns (bytes4);
}
