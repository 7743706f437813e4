// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Test} from "forge-std/Test.sol";

/// @title Deploys the bytecode that compile.mjs made and the package ships
/// @notice `FOUNDRY_PROFILE` picks the EVM rules (foundry.toml), and with them the build.
abstract contract Shipped is Test {
    function isOlderEvm() internal view returns (bool) {
        return keccak256(bytes(vm.envOr("FOUNDRY_PROFILE", string("default")))) != keccak256("default");
    }

    /// @dev `MALLARD_CONTRACTS` names a folder under target/solidity with a release's bytecode, to see which tests fail on
    /// it. For version 1, also set `MALLARD_CONTRACTS_V1`.
    function isVersion2() internal view returns (bool) {
        return !vm.envExists("MALLARD_CONTRACTS_V1");
    }

    /// @dev Returns a contract's creation code as a release has shipped it.
    function releasedCode(string memory release, string memory name) internal view returns (bytes memory) {
        string memory build = isOlderEvm() ? "/istanbul/" : "/prague/";
        return vm.parseBytes(vm.readFile(string.concat("target/solidity/evm-", release, build, name, ".bin")));
    }

    function shippedCode(string memory name) internal view virtual returns (bytes memory) {
        string memory folder = isOlderEvm() ? "target/solidity/istanbul/" : "target/solidity/";
        if (vm.envExists("MALLARD_CONTRACTS")) folder = string.concat(vm.envString("MALLARD_CONTRACTS"), "/");
        return vm.parseBytes(vm.readFile(string.concat(folder, name, ".bin")));
    }

    function deployShipped(string memory name, bytes memory arguments) internal returns (address) {
        return deployBytes(name, bytes.concat(shippedCode(name), arguments));
    }

    function deployBytes(string memory name, bytes memory code) internal returns (address deployed) {
        assembly ("memory-safe") {
            deployed := create(0, add(code, 32), mload(code))
        }
        require(deployed != address(0), name);
    }
}
