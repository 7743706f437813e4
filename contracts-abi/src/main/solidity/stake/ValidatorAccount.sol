// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Address} from "@openzeppelin/contracts/utils/Address.sol";

/// @title The permanent identity of one consensus validator in the StakeRegistry
/// @notice It makes the calls that its adapter passes on, and holds nothing.
contract ValidatorAccount {
    address private immutable ADAPTER = msg.sender;

    error OnlyAdapter(address caller);

    /// @notice Calls the registry, and reverts with the registry's error if that call fails.
    function forward(address registry, bytes calldata data) external {
        if (msg.sender != ADAPTER) revert OnlyAdapter(msg.sender);
        Address.functionCall(registry, data);
    }
}
