// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Create2} from "@openzeppelin/contracts/utils/Create2.sol";

/// @title Creates a Gateway by CREATE2, and then does nothing
/// @notice Runtime code says nothing about the storage that a constructor has left, such as messages that were never
/// sent. A CREATE2 address commits to the creation code, so any account can verify a gateway without old blocks.
contract GatewayInstaller {
    /// @param code the Gateway's creation code with its arguments; the salt is zero
    constructor(bytes memory code) {
        Create2.deploy(0, 0, code);
    }
}
