// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

/// @title The functions with which a route mints and burns an xERC20 token or Circle's FiatToken
interface IMintable {
    function mint(address to, uint256 amount) external;

    /// @notice xERC20: burns an account's tokens, and spends the caller's allowance.
    function burn(address from, uint256 amount) external;

    /// @notice FiatToken: burns the caller's own tokens.
    function burn(uint256 amount) external;
}
