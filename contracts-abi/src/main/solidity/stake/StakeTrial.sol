// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Create2} from "@openzeppelin/contracts/utils/Create2.sol";
import {Address} from "@openzeppelin/contracts/utils/Address.sol";

/// @title Queries a stake module as the StakeRegistry would, before anything is deployed
/// @notice It is only ever simulated with `eth_call`. Its constructor returns the module's answer in place of runtime code.
contract StakeTrial {
    /// @dev The registry gives a query 200,000 gas. The rest is a margin, and covers the lookup of a validator's account.
    uint256 private constant QUERY_GAS = 190_000;

    error ModuleSilent(uint256 gas);

    /// @param creationCode an adapter to create first, with its arguments; empty to query `module`
    /// @param query the call data of a view that returns one number
    constructor(bytes memory creationCode, address module, bytes memory query) {
        if (creationCode.length != 0) module = Create2.deploy(0, 0, creationCode);
        // solhint-disable-next-line avoid-low-level-calls
        (bool ok, bytes memory answer) = module.staticcall{gas: QUERY_GAS}(query);
        if (!ok && answer.length != 0) Address.verifyCallResult(ok, answer);
        if (!ok || answer.length != 32) revert ModuleSilent(QUERY_GAS);
        // solhint-disable-next-line no-inline-assembly
        assembly ("memory-safe") {
            return(add(answer, 32), 32)
        }
    }
}
