// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Create2} from "@openzeppelin/contracts/utils/Create2.sol";

/// @title Creates a Gateway by CREATE2, and then does nothing
/// @notice A contract's runtime code does not prove what its constructor wrote to storage, which could include messages that
/// were never sent. A CREATE2 address commits to the creation code, so any account can verify a gateway without historical
/// blocks.
contract GatewayInstaller {
    /// @param code the Gateway's creation code with its arguments; the salt is zero
    constructor(bytes memory code) {
        Create2.deploy(0, 0, code);
    }
}
