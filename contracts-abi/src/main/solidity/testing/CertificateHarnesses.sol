// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {EcdsaCertificates} from "../EcdsaCertificates.sol";
import {Certificate, StakeTable} from "../Types.sol";

// These harnesses are in the main sources, so that the assembly under test is compiled exactly as in each shipped build.

/// @dev Exposes the Inbox's validator set storage and certificate verification, without the rest of the Inbox.
contract Tables is EcdsaCertificates {
    function store(StakeTable calldata table) external returns (address) {
        return _storeTable(table);
    }

    function read(address stored) external view returns (StakeTable memory) {
        return _readTable(stored);
    }

    function verify(address table, bytes32 digest, bytes calldata signers, bytes calldata signatures) external view {
        this.verify(table, digest, Certificate(1, 1, 0, signers, signatures));
    }

    function verify(address table, bytes32 digest, Certificate calldata certificate) external view {
        _verify(table, digest, certificate);
    }
}

/// @dev Verifies a certificate twice between other allocations, and checks that verification does not corrupt their memory.
contract Checker is EcdsaCertificates {
    function verify(address table, bytes32 digest, Certificate calldata certificate) external view {
        bytes memory before = abi.encode(digest, certificate.signers);
        _verify(table, digest, certificate);
        bytes memory between = new bytes(300);
        bytes[] memory empty = new bytes[](2);
        _verify(table, digest, certificate);
        bytes memory last = abi.encode(certificate.signers);
        require(keccak256(before) == keccak256(abi.encode(digest, certificate.signers)), "memory before");
        require(keccak256(between) == keccak256(new bytes(300)), "memory between");
        require(empty[0].length == 0 && empty[1].length == 0, "what is empty");
        require(keccak256(last) == keccak256(abi.encode(certificate.signers)), "memory after");
    }
}
