// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {IQbftValidators} from "./IQbftValidators.sol";
import {QbftStake} from "./QbftStake.sol";
import {StakeAdapter} from "./StakeAdapter.sol";

/// @title The validators of a QBFT chain that keeps them in a contract
contract QbftContractStake is QbftStake {
    /// @notice The contract from which the chain's nodes read their validators.
    IQbftValidators public validatorContract;

    constructor(address registry_, IQbftValidators validatorContract_) StakeAdapter(registry_) {
        validatorContract = validatorContract_;
    }

    /// @inheritdoc QbftStake
    function getValidators() public view override returns (address[] memory) {
        return validatorContract.getValidators();
    }

    /// @inheritdoc StakeAdapter
    function weightOf(address validator) public view override returns (uint256) {
        address[] memory validators = getValidators();
        for (uint256 i = 0; i < validators.length; i++) if (validators[i] == validator) return WEIGHT;
        return 0;
    }
}
