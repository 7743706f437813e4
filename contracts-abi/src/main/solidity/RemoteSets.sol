// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";
import {EcdsaCertificates} from "./EcdsaCertificates.sol";
import {InboxStorage} from "./InboxStorage.sol";
import {IStakeTables} from "./Interfaces.sol";
import {Outbox} from "./Outbox.sol";
import {Signing} from "./Signing.sol";
import {SystemPayload} from "./SystemPayload.sol";
import {Certificate, StakeTable} from "./Types.sol";

/// @title The validator sets that the Inbox trusts, and the certificates that they sign ([CERT-1], [EPOCH-5])
abstract contract RemoteSets is InboxStorage, EcdsaCertificates, IStakeTables {
    /// @notice The maximum trusting period of a validator set, counted from its arrival, unless the source's first set had a
    /// longer one. It is the longest period that a StakeRegistry allows, plus a day for clock skew between the chains.
    uint256 public constant TABLE_SECONDS_MAX = 31 days;

    // The released ABI fixes these names.
    // solhint-disable immutable-vars-naming
    /// @notice The id of this chain, which is the destination of all incoming entries.
    uint64 public immutable destination;
    /// @notice This chain's Outbox, through which the Inbox sends receipts.
    Outbox public immutable outbox;
    bytes32 private immutable domain;
    // solhint-enable immutable-vars-naming

    /// @notice The Inbox has adopted a validator set, which certifies the source's stream from the next entry on.
    event TableTakenUp(uint64 indexed source, uint64 epoch, address table);

    error SourceExists(uint64 source);
    error UnknownSource(uint64 source);
    /// @notice A validator set is malformed, or is not of the expected epoch. This is also the failure reason of an entry
    /// with such a set, which a correct StakeRegistry never sends.
    error UnsoundTable();

    constructor(Outbox outbox_) {
        outbox = outbox_;
        destination = uint64(block.chainid);
        domain = Signing.domainOf(block.chainid, address(this));
    }

    /// @notice Registers a source chain and the validator set that certifies its first entries. This set is the root of
    /// trust (weak subjectivity). A source can be added only once, so call `Outbox.open` on both chains first.
    /// @param table the result of the source's `StakeRegistry.tableUpdate`, for the epoch that its `Outbox.firstEpoch` returns
    function addSource(uint64 source, bytes calldata table) external onlyAdmin {
        if (sources[source].table != address(0) || source == destination) revert SourceExists(source);
        StakeTable memory first = SystemPayload.decodeTable(table);
        tableSecondsMax[source] = Math.max(TABLE_SECONDS_MAX, Math.saturatingSub(first.end, block.timestamp));
        if (!_takeUp(source, first)) revert UnsoundTable();
        address named = outbox.outboxAt(source);
        if (named != address(0)) domains[source] = Signing.attestationDomain(destination, address(this), named);
        outbox.connect(source);
    }

    /// @notice Returns when the trusting period of a source's current validator set ends, in seconds; 0 for an unknown source.
    function tableEnd(uint64 source) external view returns (uint64) {
        return _endOf(sources[source].table);
    }

    /// @notice Returns the validator set that signs a source's certificates in a current or past epoch.
    function stakeTable(uint64 source, uint64 epoch)
        external
        view
        returns (address[] memory keys, uint96[] memory stakes, uint256 u, uint256 r)
    {
        StakeTable memory t = _readTable(_tableOf(source, epoch));
        keys = new address[](t.rows.length);
        stakes = new uint96[](t.rows.length);
        for (uint256 i = 0; i < keys.length; i++) {
            (keys[i], stakes[i]) = (address(uint160(t.rows[i])), uint96(t.rows[i] >> 160));
        }
        return (keys, stakes, t.u, t.r);
    }

    /// @inheritdoc IStakeTables
    function validatorAt(uint64 source, uint64 epoch, uint256 index)
        external
        view
        returns (address bridgeKey, uint256 stake, uint256 total)
    {
        return _readRow(_tableOf(source, epoch), index);
    }

    function _tableOf(uint64 source, uint64 epoch) private view returns (address table) {
        table = tables[source][epoch];
        if (table == address(0)) revert UnknownSource(source);
    }

    /// @notice Returns the EIP-712 digest that validators sign for an attestation ([CERT-1]).
    function attestationDigest(
        uint64 source,
        uint64 epoch,
        uint64 sequence,
        uint64 count,
        bytes32 acc,
        bytes32 header
    ) public view returns (bytes32) {
        bytes32 named = domains[source];
        return Signing.attestationDigest(named == 0 ? domain : named, source, destination, epoch, sequence, count, acc, header);
    }

    /// @notice Reverts unless a certificate is valid: its signers must all belong to the source's current validator set, and
    /// together hold enough stake.
    /// @param digest the signed digest, as `attestationDigest` returns it
    function checkCertificate(uint64 source, bytes32 digest, Certificate calldata certificate) public view {
        address table = sources[source].table;
        if (table == address(0)) revert UnknownSource(source);
        _verify(table, digest, certificate);
    }

    function _takeUp(uint64 source, StakeTable memory next) internal returns (bool) {
        next.end = uint64(Math.min(next.end, block.timestamp + tableSecondsMax[source]));
        address table = _storeTable(next);
        if (table == address(0)) return false;
        sources[source].table = table;
        tables[source][next.epoch] = table;
        emit TableTakenUp(source, next.epoch, table);
        return true;
    }

    /// Limits a pause to half of the remaining trusting period of the source's validator set, so that the next set can still
    /// arrive in time ([EPOCH-5]). Once the set has expired, only the usual maximum applies.
    function _pauseSeconds(uint64 source) internal view override returns (uint256) {
        uint256 end = _endOf(sources[source].table);
        return end < block.timestamp ? PAUSE_SECONDS_MAX : Math.min(PAUSE_SECONDS_MAX, (end - block.timestamp) / 2);
    }

    function _disturb(uint64 source) internal override returns (bool) {
        return outbox.noteDisturbance(source);
    }
}
