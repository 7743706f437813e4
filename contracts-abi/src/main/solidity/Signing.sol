// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

/// @title What bridge keys sign (EIP-712), and who has signed
library Signing {
    bytes32 private constant ATTESTATION_TYPE = keccak256(
        "Attestation(uint64 source,uint64 destination,uint64 epoch,uint64 sequence,uint64 count,bytes32 acc,bytes32 header)"
    );
    uint256 private constant HALF_ORDER = 0x7FFFFFFFFFFFFFFFFFFFFFFFFFFFFFFF5D576E7357A4501DDFE92F46681B20A0;

    /// @notice What a signature is bound to: a contract on a chain.
    function domainOf(uint256 chain, address verifier) internal pure returns (bytes32) {
        return keccak256(
            abi.encode(
                keccak256("EIP712Domain(string name,string version,uint256 chainId,address verifyingContract)"),
                keccak256("Mallard"),
                keccak256("1"),
                chain,
                verifier
            )
        );
    }

    /// @notice What an attestation is bound to: the destination's Inbox, and the source's Outbox.
    /// @param outbox zero for version 1, whose signatures name no source deployment
    function attestationDomain(uint256 chain, address inbox, address outbox) internal pure returns (bytes32) {
        if (outbox == address(0)) return domainOf(chain, inbox);
        return keccak256(
            abi.encode(
                keccak256(
                    "EIP712Domain(string name,string version,uint256 chainId,address verifyingContract,bytes32 salt)"
                ),
                keccak256("Mallard"),
                keccak256("2"),
                chain,
                inbox,
                outbox
            )
        );
    }

    /// @notice What validators sign ([CERT-1]).
    /// @param domain of the destination's Inbox
    function attestationDigest(
        bytes32 domain,
        uint64 source,
        uint64 destination,
        uint64 epoch,
        uint64 sequence,
        uint64 count,
        bytes32 acc,
        bytes32 header
    ) internal pure returns (bytes32 digest) {
        bytes32 type_ = ATTESTATION_TYPE;
        assembly ("memory-safe") {
            let m := mload(0x40)
            mstore(m, type_)
            mstore(add(m, 32), source)
            mstore(add(m, 64), destination)
            mstore(add(m, 96), epoch)
            mstore(add(m, 128), sequence)
            mstore(add(m, 160), count)
            mstore(add(m, 192), acc)
            mstore(add(m, 224), header)
            let attestation := keccak256(m, 256)
            mstore(m, shl(240, 0x1901))
            mstore(add(m, 2), domain)
            mstore(add(m, 34), attestation)
            digest := keccak256(m, 66)
        }
    }

    /// @notice Whose signature it is; nobody's, address zero, if it is none.
    /// @param signature 64 bytes (EIP-2098)
    function signerOf(bytes32 digest, bytes calldata signature) internal pure returns (address) {
        if (signature.length != 64) return address(0);
        uint256 vs = uint256(bytes32(signature[32:64]));
        uint256 s = vs & (type(uint256).max >> 1);
        if (s > HALF_ORDER) return address(0);
        return ecrecover(digest, uint8((vs >> 255) + 27), bytes32(signature[0:32]), bytes32(s));
    }
}
