// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {StakeRegistry} from "mallard/StakeRegistry.sol";
import {Shipped} from "./Shipped.sol";

/// @title Keys of validators, in the order that a stake table wants: their addresses ascend
abstract contract SortedKeys is Shipped {
    mapping(address account => uint256 key) internal secretOf;

    function sortedKeys(uint256 count) internal returns (uint256[] memory sorted) {
        uint256[] memory accounts = new uint256[](count);
        for (uint256 i = 0; i < count; i++) {
            uint256 key = uint256(keccak256(abi.encode("validator", i)));
            accounts[i] = uint160(vm.addr(key));
            secretOf[address(uint160(accounts[i]))] = key;
        }
        sorted = vm.sort(accounts);
        for (uint256 i = 0; i < count; i++) sorted[i] = secretOf[address(uint160(sorted[i]))];
    }

    /// @dev A key's signature by which it agrees to be registered by an owner.
    function proofOf(StakeRegistry registry, address owner, uint256 key) internal view returns (bytes memory) {
        return signShort(key, registry.keyProofDigest(owner, vm.addr(key)));
    }

    /// @dev 64 bytes (EIP-2098).
    function signShort(uint256 key, bytes32 digest) internal pure returns (bytes memory) {
        (uint8 v, bytes32 r, bytes32 s) = vm.sign(key, digest);
        return abi.encodePacked(r, bytes32(uint256(s) | (uint256(v - 27) << 255)));
    }

    /// @dev A stored table, written here byte for byte, and sound or not.
    function etchTable(uint64 epoch, uint96 needed, address[] memory keys, uint96[] memory stakes)
        internal
        returns (address table)
    {
        uint256[] memory rows = new uint256[](keys.length);
        for (uint256 i = 0; i < keys.length; i++) rows[i] = (uint256(stakes[i]) << 160) | uint160(keys[i]);
        table = address(uint160(uint256(keccak256(abi.encode(epoch, needed, rows)))));
        vm.etch(table, abi.encodePacked(hex"00", epoch, uint192(0), needed, epoch, type(uint64).max, uint32(keys.length), rows));
    }
}
