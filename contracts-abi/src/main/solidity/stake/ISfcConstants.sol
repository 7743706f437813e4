// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

/// @title The contract that holds the SFC's parameters
interface ISfcConstants {
    function withdrawalPeriodTime() external view returns (uint256);
}
