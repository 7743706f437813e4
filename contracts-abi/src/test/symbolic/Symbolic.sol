// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

/// @dev The cheat codes that these checks use. Halmos implements them.
interface IVm {
    function assume(bool condition) external;
    function deal(address account, uint256 balance) external;
    function envBytes(string calldata name) external view returns (bytes memory);
    function load(address account, bytes32 slot) external view returns (bytes32);
    function prank(address sender, address origin) external;
    function store(address account, bytes32 slot, bytes32 value) external;
    function warp(uint256 time) external;
}

/// @title The base of the symbolic checks, which `.ci/symbolic` runs
/// @notice Every argument of a `check_` function is symbolic. Only a failed `assert` is a counterexample: a path that
/// reverts otherwise is dropped.
abstract contract Symbolic {
    IVm internal constant VM = IVm(address(uint160(uint256(keccak256("hevm cheat code")))));
    uint64 internal constant REMOTE = 2;
    uint256 internal constant START = 1_700_000_000;

    /// @dev The script passes the shipped creation code, or a mutant's, in an environment variable with the contract's name.
    function deploy(string memory name, bytes memory arguments) internal returns (address deployed) {
        bytes memory code = bytes.concat(VM.envBytes(name), arguments);
        assembly ("memory-safe") {
            deployed := create(0, add(code, 32), mload(code))
        }
        require(deployed != address(0), name);
    }

    /// @dev 1 or 0, without a branch: each branch doubles the paths.
    function bit(bool condition) internal pure returns (uint256 value) {
        assembly ("memory-safe") {
            value := iszero(iszero(condition))
        }
    }

    /// @dev The amount or 0, without a branch or a multiplication.
    function onlyIf(uint256 conditionBit, uint256 amount) internal pure returns (uint256 value) {
        assembly ("memory-safe") {
            value := and(sub(0, conditionBit), amount)
        }
    }
}
