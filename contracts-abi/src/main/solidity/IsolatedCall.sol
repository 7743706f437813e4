// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

/// @title Calls of strangers' code that can't harm the caller ([DLV-1])
library IsolatedCall {
    /// @notice Gas kept back for what follows a call.
    uint256 internal constant RESERVE_GAS = 40_000;

    error InsufficientGas(uint64 index, uint256 needed, uint256 left);

    /// @notice Calls `selector(uint64 a, uint64 b, uint256 c, bytes payload)` with exactly the gas promised.
    /// @param suffix a word that follows the arguments
    /// @dev Memory is used beyond the free pointer and given back, so that many calls cost no more memory than one.
    /// What is returned is copied only if `returned` is asked for it.
    function tryCall(
        address to,
        uint256 gasLimit,
        bytes4 selector,
        uint256 a,
        uint256 b,
        uint256 c,
        bytes calldata payload,
        bytes32 suffix
    ) internal returns (bool ok) {
        unchecked {
            // As `requireGas`, written out: every message pays for a call of it.
            uint256 needed = gasLimit + gasLimit / 62 + RESERVE_GAS;
            if (gasleft() < needed) revert InsufficientGas(uint64(b), needed, gasleft());
        }
        assembly ("memory-safe") {
            let m := mload(0x40)
            mstore(m, selector)
            mstore(add(m, 4), a)
            mstore(add(m, 36), b)
            mstore(add(m, 68), c)
            mstore(add(m, 100), 128)
            mstore(add(m, 132), payload.length)
            calldatacopy(add(m, 164), payload.offset, payload.length)
            mstore(add(add(m, 164), payload.length), 0)
            let size := add(164, and(add(payload.length, 31), not(31)))
            mstore(add(m, size), suffix)
            ok := call(gasLimit, to, 0, m, add(size, 32), 0, 0)
        }
    }

    /// @notice Calls with exactly the gas promised.
    function tryCall(address to, uint256 gasLimit, uint256 index, bytes memory data) internal returns (bool ok) {
        requireGas(gasLimit, index);
        assembly ("memory-safe") {
            ok := call(gasLimit, to, 0, add(data, 32), mload(data), 0, 0)
        }
    }

    /// @notice Calls with a payload as it is, and with exactly the gas promised; nothing can be changed by it.
    function tryRead(address to, uint256 gasLimit, uint256 index, bytes calldata payload)
        internal
        view
        returns (bool ok)
    {
        requireGas(gasLimit, index);
        assembly ("memory-safe") {
            let m := mload(0x40)
            calldatacopy(m, payload.offset, payload.length)
            ok := staticcall(gasLimit, to, m, payload.length, 0, 0)
        }
    }

    /// @notice Reverts everything if too little gas is left for a call: a submitter can't make an entry fail by giving
    /// too little.
    function requireGas(uint256 gasLimit, uint256 index) internal view {
        unchecked {
            // A call leaves one 64th behind; the reserve also covers what the call itself and its memory cost.
            uint256 needed = gasLimit + gasLimit / 62 + RESERVE_GAS;
            if (gasleft() < needed) revert InsufficientGas(uint64(index), needed, gasleft());
        }
    }

    /// @notice How much the last call has returned, or reverted with.
    function returnedBytes() internal pure returns (uint256 size) {
        assembly ("memory-safe") {
            size := returndatasize()
        }
    }

    /// @notice The first bytes of it; to be read before anything else is called.
    function returned(uint256 bytesMax) internal pure returns (bytes memory bytes_) {
        uint256 size = returnedBytes();
        bytes_ = new bytes(size < bytesMax ? size : bytesMax);
        assembly ("memory-safe") {
            returndatacopy(add(bytes_, 32), 0, mload(bytes_))
        }
    }
}
