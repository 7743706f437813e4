// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

/// @title Encodes synthetic QBFT headers in RLP, as for their hash
library HeaderEncoder {
    /// @param trailing encoded fields that follow the nonce, such as the base fee
    function encode(uint256 number, address proposer, address[] memory validators, bytes memory trailing)
        internal
        pure
        returns (bytes memory)
    {
        return withExtraData(number, proposer, extraData(new bytes(32), addresses(validators)), trailing);
    }

    function withExtraData(uint256 number, address proposer, bytes memory extra, bytes memory trailing)
        internal
        pure
        returns (bytes memory)
    {
        bytes memory hash = text(abi.encode(keccak256("hash")));
        // Parent, ommers, beneficiary, three roots and the bloom filter.
        bytes memory fields = bytes.concat(hash, hash, text(abi.encodePacked(proposer)));
        fields = bytes.concat(fields, hash, hash, hash, text(new bytes(256)));
        // Difficulty, number, gas limit, gas used and timestamp.
        fields = bytes.concat(fields, scalar(1), scalar(number), scalar(30_000_000), scalar(0), scalar(1_700_000_000));
        // Extra data, mix hash and nonce.
        return list(bytes.concat(fields, text(extra), hash, text(new bytes(8)), trailing));
    }

    /// @dev The vanity, the validators, no vote, round 0 and no seals.
    function extraData(bytes memory vanity, bytes memory validators) internal pure returns (bytes memory) {
        return list(bytes.concat(text(vanity), list(validators), hex"c080c0"));
    }

    function addresses(address[] memory all) internal pure returns (bytes memory encoded) {
        encoded = new bytes(21 * all.length + 32);
        for (uint256 i = 0; i < all.length; i++) {
            bytes32 word = bytes32(abi.encodePacked(hex"94", all[i]));
            assembly ("memory-safe") {
                mstore(add(add(encoded, 32), mul(i, 21)), word)
            }
        }
        assembly ("memory-safe") {
            mstore(encoded, sub(mload(encoded), 32))
        }
    }

    function scalar(uint256 value) internal pure returns (bytes memory) {
        return text(bigEndian(value));
    }

    function text(bytes memory payload) internal pure returns (bytes memory) {
        return payload.length == 1 && payload[0] < 0x80 ? payload : prefixed(0x80, payload);
    }

    function list(bytes memory payload) internal pure returns (bytes memory) {
        return prefixed(0xc0, payload);
    }

    function prefixed(uint256 base, bytes memory payload) private pure returns (bytes memory) {
        if (payload.length <= 55) return abi.encodePacked(uint8(base + payload.length), payload);
        bytes memory length = bigEndian(payload.length);
        return abi.encodePacked(uint8(base + 55 + length.length), length, payload);
    }

    function bigEndian(uint256 value) private pure returns (bytes memory digits) {
        for (; value != 0; value >>= 8) digits = abi.encodePacked(uint8(value), digits);
    }
}
