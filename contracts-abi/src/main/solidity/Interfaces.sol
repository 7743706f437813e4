// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

/// @title Who knows the validators of other chains
interface IStakeTables {
    /// @notice A validator of a chain in one of its epochs, by its place in the table from 0 on; nobody, with no stake,
    /// beyond its end.
    /// @return bridgeKey account of the key that it signs with
    /// @return stake its own
    /// @return total that of all validators there
    function validatorAt(uint64 source, uint64 epoch, uint256 index)
        external
        view
        returns (address bridgeKey, uint256 stake, uint256 total);
}

/// @title Where a chain keeps the stake of its validators, if not in the StakeRegistry
interface IStakeModule {
    /// @notice What is bonded now for an operator, by itself and others; 0 for who is jailed, unbonding or unknown. It
    /// reverts if that can't be found out: then what was known before goes on to count.
    function stakeOf(address operator) external view returns (uint256);
}

/// @title Who keeps former accumulators of this chain's streams
interface IAccumulators {
    /// @notice The accumulator of a stream at a count; zero where none is noted.
    function accAt(uint64 destination, uint64 count) external view returns (bytes32);
}

/// @title What the Outbox asks of the TokenBridge
interface IPeers {
    /// @notice The bridge on another chain; zero if none is bound.
    function peers(uint64 chain) external view returns (address);

    /// @notice Makes the next deposit towards a chain ask again whether it may be taken.
    function recheck(uint64 chain) external;
}
