// SPDX-License-Identifier: Apache-2.0
// solhint-disable-next-line compiler-version
pragma solidity >=0.8.20;

/// @title ERC-7930 addresses of accounts on EVM chains
/// @notice An address consists of version 1, chain type 0, the chain id without leading zeros, and the 20 address bytes. The
/// last two fields are each prefixed with their length. OpenZeppelin's library writes the same bytes, but needs Cancun.
library Erc7930 {
    /// @notice Returns the canonical encoding of an account.
    function format(uint64 chain, address account) internal pure returns (bytes memory) {
        bytes memory id = abi.encodePacked(uint8(chain));
        for (uint64 rest = chain >> 8; rest != 0; rest >>= 8) id = abi.encodePacked(uint8(rest), id);
        return abi.encodePacked(bytes4(0x00010000), uint8(id.length), id, uint8(20), account);
    }

    /// @notice Decodes the output of `format`. It returns zeros for any other encoding, because applications compare
    /// addresses byte by byte.
    function parse(bytes calldata encoded) internal pure returns (uint64 chain, address account) {
        if (encoded.length < 27 || encoded.length > 34) return (0, address(0));
        for (uint256 i = 5; i < encoded.length - 21; i++) chain = (chain << 8) | uint8(encoded[i]);
        account = address(bytes20(encoded[encoded.length - 20:]));
        if (keccak256(encoded) != keccak256(format(chain, account))) return (0, address(0));
    }
}
