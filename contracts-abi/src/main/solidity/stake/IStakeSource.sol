// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {IStakeModule} from "../Interfaces.sol";

/// @title A stake module that also describes the chain's stake as a whole
/// @notice The StakeRegistry calls only `stakeOf`. Commands and nodes call the other functions, and a custom adapter may
/// leave them out.
interface IStakeSource is IStakeModule {
    /// @notice Returns the stake of all of the chain's active validators, in the unit of `stakeOf`.
    function totalStake() external view returns (uint256);

    /// @notice Returns how long the chain holds stake after it stops counting, or 0 if nothing is staked.
    function unbondingSeconds() external view returns (uint256);
}
