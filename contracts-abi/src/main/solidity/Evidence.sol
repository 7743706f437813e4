// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Outbox} from "./Outbox.sol";
import {Signing} from "./Signing.sol";

/// @title Evidence that validators signed what this chain never sent ([CERT-3], [EPOCH-7])
/// @notice Nodes sign only what is final. So whoever signs a count that the stream has not reached lies, and so does who
/// signs another accumulator than the stream had at that count: of two that differ, one is a lie. Nor are there ever more
/// bundles than entries: a number beyond them would stop the stream, for the Inbox takes no lower one. Nothing else is held
/// against anybody: what was sent may be signed in any epoch.
abstract contract Evidence {
    /// @notice What a validator signed ([CERT-1]), in a stream that leaves this chain.
    struct Attestation {
        uint64 destination;
        uint64 epoch;
        uint64 sequence;
        uint64 count;
        bytes32 acc;
        bytes32 header;
    }

    /// @notice Who tells other chains of a new stake table, and knows what was sent.
    Outbox public immutable outbox;
    /// @notice Accumulators that streams had at some counts, to compare with what is signed; zero where none is noted.
    mapping(uint64 destination => mapping(uint64 count => bytes32 acc)) public accAt;

    error WrongEntryHashes();
    /// @notice Nothing that is noted contradicts it: see `noteFormerAcc`.
    error NoLie(uint64 destination, uint64 count);

    constructor(Outbox outbox_) {
        outbox = outbox_;
    }

    /// @notice Notes the present accumulator of a stream. Anybody may call.
    function noteAcc(uint64 destination) external {
        (uint64 count, bytes32 acc) = outbox.stream(destination);
        accAt[destination][count] = acc;
    }

    /// @notice Notes a former accumulator: from there the hashes of entries lead to one that is noted already. Where they
    /// are too many for a transaction, several go back step by step.
    /// @param count entries that the stream had then
    /// @param entryHashes of all entries that follow, up to the noted one ([OUT-1])
    function noteFormerAcc(uint64 destination, uint64 count, bytes32 acc, bytes32[] calldata entryHashes) external {
        bytes32 last = acc;
        for (uint256 i = 0; i < entryHashes.length; i++) last = keccak256(abi.encodePacked(last, entryHashes[i]));
        if (accAt[destination][count + uint64(entryHashes.length)] != last) revert WrongEntryHashes();
        accAt[destination][count] = acc;
    }

    /// Who has signed a lie; it reverts if it is none.
    /// @param signatures 64 bytes each (EIP-2098)
    function _liars(Attestation calldata a, bytes calldata signatures) internal view returns (address[] memory liars) {
        (uint64 sent,) = outbox.stream(a.destination);
        bytes32 acc = accAt[a.destination][a.count];
        bool mayBeTrue = a.count <= sent && a.sequence <= a.count && (acc == 0 || acc == a.acc);
        if (mayBeTrue) revert NoLie(a.destination, a.count);
        // A key may serve other bridges between the same chains.
        address named = outbox.outboxAt(a.destination) == address(0) ? address(0) : address(outbox);
        bytes32 domain = Signing.attestationDomain(a.destination, outbox.inboxAt(a.destination), named);
        bytes32 digest = Signing.attestationDigest(
            domain, outbox.source(), a.destination, a.epoch, a.sequence, a.count, a.acc, a.header
        );
        liars = new address[](signatures.length / 64);
        for (uint256 i = 0; i < liars.length; i++) liars[i] = Signing.signerOf(digest, signatures[64 * i:64 * i + 64]);
    }
}
