// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {IQbftValidators} from "./IQbftValidators.sol";
import {IStakeSource} from "./IStakeSource.sol";
import {StakeAdapter} from "./StakeAdapter.sol";

/// @title The base of the QBFT adapters: all validators have the same weight, and nothing is staked
abstract contract QbftStake is StakeAdapter, IQbftValidators {
    /// @notice Each validator's weight. It equals the default minimum stake, so that commands show it as 1.
    uint256 public constant WEIGHT = 1 ether;

    /// @inheritdoc IStakeSource
    function totalStake() external view returns (uint256) {
        return getValidators().length * WEIGHT;
    }

    /// @inheritdoc IStakeSource
    function unbondingSeconds() external pure returns (uint256) {
        return 0;
    }

    /// @notice Returns the addresses of the validators' consensus keys.
    function getValidators() public view virtual returns (address[] memory);
}
