// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Certificate, StakeTable} from "./Types.sol";

/// @title How an Inbox keeps stake tables and checks certificates against them ([CERT-2])
/// @notice ECDSA now, BLS12-381 later: an Inbox inherits one of them. Inherited and not called, for a call would copy all
/// signatures once more.
abstract contract Certificates {
    error WrongEpoch(uint64 expected, uint64 found);
    error NotEnoughStake(uint256 signed, uint256 needed);
    /// @notice Nobody answers with a bond any more for what these validators sign ([EPOCH-5]).
    error TableEnded(uint256 end);

    /// Fixes a stake table for good.
    /// @return stored address zero if the table is unsound: then nothing has changed
    function _storeTable(StakeTable memory table) internal virtual returns (address stored);

    /// A table as it was stored; one of epoch 0 and with no rows if there is none.
    function _readTable(address stored) internal view virtual returns (StakeTable memory table);

    /// Key and stake of one validator of a table, zeros beyond its end; and the stake of all.
    function _readRow(address stored, uint256 index)
        internal
        view
        virtual
        returns (address key, uint256 stake, uint256 total);

    /// Whether a key is in a table.
    function _hasKey(address stored, address key) internal view virtual returns (bool);

    /// The epoch of a table; 0 if there is none.
    function _epochOf(address stored) internal view virtual returns (uint64 epoch);

    /// The last time at which a table counts, in seconds.
    function _endOf(address stored) internal view virtual returns (uint64 end);

    /// Reverts unless validators with enough stake have signed, in the table's epoch, and nobody else; or if the table has
    /// ended.
    function _verify(address table, bytes32 digest, Certificate calldata certificate) internal view virtual;
}
