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
    /// @notice The longest trusting period of a validator set from its arrival, unless a source's first set had more: the
    /// longest that a StakeRegistry gives, and a day for the difference of two chains' clocks.
    uint256 public constant TABLE_SECONDS_MAX = 31 days;

    // The released ABI fixes these names.
    // solhint-disable immutable-vars-naming
    /// @notice The chain that entries arrive at.
    uint64 public immutable destination;
    /// @notice Where receipts leave.
    Outbox public immutable outbox;
    bytes32 private immutable domain;
    // solhint-enable immutable-vars-naming

    /// @notice From the next entry on, the validators of another epoch certify what a source sends.
    event TableTakenUp(uint64 indexed source, uint64 epoch, address table);

    error SourceExists(uint64 source);
    error UnknownSource(uint64 source);
    /// @notice Also why an entry failed that no sound StakeRegistry writes: a table that is malformed, or not the next.
    error UnsoundTable();

    constructor(Outbox outbox_) {
        outbox = outbox_;
        destination = uint64(block.chainid);
        domain = Signing.domainOf(block.chainid, address(this));
    }

    /// @notice Names a source chain and the stake table that certifies the first entries from there: where trust starts (weak
    /// subjectivity). It works once, so call it after `Outbox.open` on both chains.
    /// @param table as that chain's `StakeRegistry.tableUpdate` says, for the epoch that its `Outbox.firstEpoch` names
    function addSource(uint64 source, bytes calldata table) external onlyAdmin {
        if (sources[source].table != address(0) || source == destination) revert SourceExists(source);
        StakeTable memory first = SystemPayload.decodeTable(table);
        tableSecondsMax[source] = Math.max(TABLE_SECONDS_MAX, Math.saturatingSub(first.end, block.timestamp));
        if (!_takeUp(source, first)) revert UnsoundTable();
        address named = outbox.outboxAt(source);
        if (named != address(0)) domains[source] = Signing.attestationDomain(destination, address(this), named);
        outbox.connect(source);
    }

    /// @notice Until when the validators count who certify a source now, in seconds; 0 if there are none.
    function tableEnd(uint64 source) external view returns (uint64) {
        return _endOf(sources[source].table);
    }

    /// @notice By whom certificates of a source are signed, or were in a former epoch.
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

    /// @notice What validators sign ([CERT-1]).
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

    /// @notice Reverts unless a certificate holds: enough stake of a source's present epoch has signed, and nobody else.
    /// @param digest what was signed, as `attestationDigest` says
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

    /// Half of what the source's validators have left at most, so that the next ones can arrive ([EPOCH-5]).
    function _pauseSeconds(uint64 source) internal view override returns (uint256) {
        uint256 end = _endOf(sources[source].table);
        return end < block.timestamp ? PAUSE_SECONDS_MAX : Math.min(PAUSE_SECONDS_MAX, (end - block.timestamp) / 2);
    }

    function _disturb(uint64 source) internal override returns (bool) {
        return outbox.noteDisturbance(source);
    }
}
