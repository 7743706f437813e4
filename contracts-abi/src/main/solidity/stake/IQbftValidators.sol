// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

/// @title The validator contract of a QBFT chain, as Besu and GoQuorum call it
interface IQbftValidators {
    function getValidators() external view returns (address[] memory);
}
