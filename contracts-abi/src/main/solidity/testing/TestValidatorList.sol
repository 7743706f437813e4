// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {IQbftValidators} from "../stake/IQbftValidators.sol";

/// @title A QBFT validator contract that any account may change, for test networks
contract TestValidatorList is IQbftValidators {
    /// @dev A test's genesis file writes this array, so it must stay in slot 0.
    address[] private validators;

    function setValidators(address[] calldata validators_) external {
        validators = validators_;
    }

    function getValidators() external view returns (address[] memory) {
        return validators;
    }
}
