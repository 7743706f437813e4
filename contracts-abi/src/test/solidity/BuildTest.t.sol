// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Shipped} from "./Shipped.sol";

contract BuildTest is Shipped {
    /// Without this, a forge that ignored `hardfork` would pass the older build under the newest rules.
    function test_theProfileDecidesWhichOpcodesExist() public {
        assertEq(executes(hex"46"), true, "CHAINID");
        assertEq(executes(hex"48"), !isOlderEvm(), "BASEFEE");
        assertEq(executes(hex"5f"), !isOlderEvm(), "PUSH0");
        assertEq(executes(hex"60005c"), !isOlderEvm(), "TLOAD");
    }

    function executes(bytes memory code) private returns (bool ok) {
        address probe = address(bytes20(keccak256(code)));
        vm.etch(probe, code);
        (ok,) = probe.call{gas: 10_000}("");
    }
}
