// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

/// @title The views of Sonic's staking contract (the SFC) that the adapter calls
interface ISfc {
    function getValidatorID(address auth) external view returns (uint256);

    /// @dev The SFC returns four more words, which the adapter does not need.
    function getValidator(uint256 id) external view returns (uint256 status, uint256 receivedStake, uint256 auth);

    /// @dev Returns the address to which the SFC redirects an account's rewards and withdrawals because its key was
    /// compromised, or zero if there is no redirection.
    function getRedirection(address account) external view returns (address);

    function totalActiveStake() external view returns (uint256);

    function constsAddress() external view returns (address);
}
