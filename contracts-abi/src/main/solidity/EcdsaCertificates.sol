// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Certificates} from "./Certificates.sol";
import {Certificate, StakeTable} from "./Types.sol";

/// @title Certificates by ECDSA signatures over secp256k1, weighted by stake ([CERT-2])
/// @notice A stake table is the code of a contract that does nothing: a zero byte; 32 bytes with the epoch (64 bits), u (96) and
/// r (96); 32 with the stake that is enough (96), the epoch again (64), its end (64) and the count of validators (32); then the
/// rows, as they are. Keys ascend, none is 28 or below, and all stakes together fit 96 bits.
abstract contract EcdsaCertificates is Certificates {
    /// @notice Validators that a table may have: it must fit one contract's code.
    uint256 public constant VALIDATORS_MAX = 700;

    uint256 private constant HALF_ORDER = 0x7FFFFFFFFFFFFFFFFFFFFFFFFFFFFFFF5D576E7357A4501DDFE92F46681B20A0;
    /// @dev What may stand where the answer of a signature check is expected: 26, 27 and 28.
    uint256 private constant NO_KEY_MAX = 28;

    /// @dev Where the rows begin.
    uint256 private constant HEAD_BYTES = 65;

    error TableNotStored();
    error SignersBeyondTable(uint256 signerBytes, uint256 validators);
    error WrongSignatureCount(uint256 bytesGiven, uint256 bytesNeeded);
    error WrongSigner();

    function _storeTable(StakeTable memory table) internal override returns (address stored) {
        uint256[] memory rows = table.rows;
        uint256 total = 0;
        uint256 last = NO_KEY_MAX;
        for (uint256 i = 0; i < rows.length; i++) {
            uint256 key = uint160(rows[i]);
            // Ascending: a key that is there twice would count twice.
            if (key <= last) return address(0);
            last = key;
            total += rows[i] >> 160;
        }
        (uint256 u, uint256 r) = (table.u, table.r);
        bool fits = rows.length <= VALIDATORS_MAX && total <= type(uint96).max;
        if (!fits || table.epoch == 0 || r > u || total < 2 * u + r + 1) return address(0);
        bytes memory code = abi.encodePacked(
            // PUSH2 length, then copy what follows this prefix and return it.
            hex"61",
            uint16(HEAD_BYTES + 32 * rows.length),
            hex"80600a3d393df3",
            hex"00",
            table.epoch,
            table.u,
            table.r,
            uint96(total - u),
            table.epoch,
            table.end,
            uint32(rows.length),
            rows
        );
        assembly ("memory-safe") {
            stored := create(0, add(code, 32), mload(code))
        }
        // Also if whoever pays has given too little gas.
        if (stored == address(0)) revert TableNotStored();
    }

    function _readTable(address stored) internal view override returns (StakeTable memory table) {
        (uint256 head, uint256 facts) = _readHead(stored);
        uint256[] memory rows = new uint256[](uint32(facts));
        assembly ("memory-safe") {
            extcodecopy(stored, add(rows, 32), HEAD_BYTES, shl(5, mload(rows)))
        }
        return StakeTable(uint64(head >> 192), uint64(facts >> 32), uint96(head >> 96), uint96(head), rows);
    }

    function _readRow(address stored, uint256 index)
        internal
        view
        override
        returns (address key, uint256 stake, uint256 total)
    {
        (uint256 head, uint256 facts) = _readHead(stored);
        total = (facts >> 160) + uint96(head >> 96);
        if (index >= uint32(facts)) return (address(0), 0, total);
        uint256 row;
        assembly ("memory-safe") {
            extcodecopy(stored, 0, add(HEAD_BYTES, shl(5, index)), 32)
            row := mload(0)
        }
        return (address(uint160(row)), row >> 160, total);
    }

    function _hasKey(address stored, address key) internal view override returns (bool found) {
        (, uint256 facts) = _readHead(stored);
        assembly ("memory-safe") {
            let low := 0
            for { let high := and(facts, 0xffffffff) } lt(low, high) {} {
                let middle := shr(1, add(low, high))
                extcodecopy(stored, 0, add(HEAD_BYTES, shl(5, middle)), 32)
                let there := shl(96, mload(0))
                if eq(there, shl(96, key)) {
                    found := 1
                    break
                }
                switch lt(there, shl(96, key))
                case 1 { low := add(middle, 1) }
                default { high := middle }
            }
        }
    }

    function _epochOf(address stored) internal view override returns (uint64) {
        (uint256 head,) = _readHead(stored);
        return uint64(head >> 192);
    }

    function _endOf(address stored) internal view override returns (uint64) {
        (, uint256 facts) = _readHead(stored);
        return uint64(facts >> 32);
    }

    function _readHead(address stored) private view returns (uint256 head, uint256 facts) {
        assembly ("memory-safe") {
            extcodecopy(stored, 0, 1, 64)
            head := mload(0)
            facts := mload(32)
        }
    }

    /// @dev These loops are most of what a delivery costs.
    function _verify(address table, bytes32 digest, Certificate calldata certificate) internal view override {
        bytes calldata signers = certificate.signers;
        bytes calldata signatures = certificate.signatures;
        uint256 facts;
        uint256 rows;
        // The rows that the signers' codes reach; of those beyond the table there is nothing but zeros, and zero is no key.
        assembly ("memory-safe") {
            let m := mload(0x40)
            extcodecopy(table, m, 33, add(32, shl(7, signers.length)))
            facts := mload(m)
            rows := add(m, 32)
        }
        uint64 epoch = uint64(facts >> 96);
        if (certificate.epoch != epoch) revert WrongEpoch(epoch, certificate.epoch);
        if (block.timestamp > uint64(facts >> 32)) revert TableEnded(uint64(facts >> 32));
        if (signers.length > (uint32(facts) + 3) / 4) revert SignersBeyondTable(signers.length, uint32(facts));
        uint256 start;
        assembly ("memory-safe") {
            start := signatures.offset
        }
        (uint256 stake, uint256 bad, uint256 end) = _recover(rows, digest, signers, start);
        if (end != start + signatures.length) revert WrongSignatureCount(signatures.length, end - start);
        if (bad != 0) revert WrongSigner();
        if (stake < facts >> 160) revert NotEnoughStake(stake, facts >> 160);
    }

    /// Recovers each signer and compares it with its row. Memory: at 0 the precompile's input (digest, v, r, s), its answer in
    /// the place of v; what Solidity keeps at 64 and 96 is put back. For what is no signature the precompile answers nothing:
    /// v stays, and v is nobody's key. Of a row, the signer's key taken away, the stake alone is left; a single bit more and
    /// the signer is another. Only the lower of the two s that sign the same is taken: a signature has one form.
    function _recover(uint256 rows, bytes32 digest, bytes calldata signers, uint256 signature)
        private
        view
        returns (uint256 stake, uint256 bad, uint256 end)
    {
        assembly ("memory-safe") {
            mstore(0, digest)
            for { let at := 0 } lt(at, signers.length) { at := add(at, 32) } {
                let bits := calldataload(add(signers.offset, at))
                // What follows the codes is none of them.
                let left := sub(signers.length, at)
                if lt(left, 32) {
                    left := sub(256, shl(3, left))
                    bits := shl(left, shr(left, bits))
                }
                for { let row := add(rows, shl(7, at)) } bits { row := add(row, 128) } {
                    let code := shr(254, bits)
                    switch code
                    case 0 {}
                    default {
                        mstore(32, add(code, 25))
                        calldatacopy(64, signature, 64)
                        signature := add(signature, 64)
                        bad := or(bad, gt(mload(96), HALF_ORDER))
                        pop(staticcall(gas(), 1, 0, 128, 32, 32))
                        let rest := sub(mload(row), mload(32))
                        bad := or(bad, rest)
                        stake := add(stake, rest)
                    }
                    code := and(shr(252, bits), 3)
                    switch code
                    case 0 {}
                    default {
                        mstore(32, add(code, 25))
                        calldatacopy(64, signature, 64)
                        signature := add(signature, 64)
                        bad := or(bad, gt(mload(96), HALF_ORDER))
                        pop(staticcall(gas(), 1, 0, 128, 32, 32))
                        let rest := sub(mload(add(row, 32)), mload(32))
                        bad := or(bad, rest)
                        stake := add(stake, rest)
                    }
                    code := and(shr(250, bits), 3)
                    switch code
                    case 0 {}
                    default {
                        mstore(32, add(code, 25))
                        calldatacopy(64, signature, 64)
                        signature := add(signature, 64)
                        bad := or(bad, gt(mload(96), HALF_ORDER))
                        pop(staticcall(gas(), 1, 0, 128, 32, 32))
                        let rest := sub(mload(add(row, 64)), mload(32))
                        bad := or(bad, rest)
                        stake := add(stake, rest)
                    }
                    code := and(shr(248, bits), 3)
                    switch code
                    case 0 {}
                    default {
                        mstore(32, add(code, 25))
                        calldatacopy(64, signature, 64)
                        signature := add(signature, 64)
                        bad := or(bad, gt(mload(96), HALF_ORDER))
                        pop(staticcall(gas(), 1, 0, 128, 32, 32))
                        let rest := sub(mload(add(row, 96)), mload(32))
                        bad := or(bad, rest)
                        stake := add(stake, rest)
                    }
                    bits := shl(8, bits)
                }
            }
            end := signature
            bad := shl(96, bad)
            stake := shr(160, stake)
            mstore(0x40, sub(rows, 32))
            mstore(0x60, 0)
        }
    }
}
