// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {IERC7802} from "@openzeppelin/contracts/interfaces/draft-IERC7802.sol";
import {IERC20} from "@openzeppelin/contracts/token/ERC20/IERC20.sol";
import {IERC20Metadata} from "@openzeppelin/contracts/token/ERC20/extensions/IERC20Metadata.sol";
import {SafeERC20} from "@openzeppelin/contracts/token/ERC20/utils/SafeERC20.sol";
import {LowLevelCall} from "@openzeppelin/contracts/utils/LowLevelCall.sol";
import {IMintable} from "./IMintable.sol";
import {RouteToken} from "./RouteToken.sol";

/// @title How a route takes and pays its token on one chain
abstract contract RouteCustody {
    using SafeERC20 for IERC20;

    /// @notice `Lock` holds an ERC-20 token or the native token. `Reserve` pays the native token from what was paid in
    /// beforehand. The others mint and burn a token of that standard.
    enum Mode {
        Lock,
        Erc7802,
        XErc20,
        FiatToken,
        Reserve
    }

    /// @param token zero for the native token or, with `Erc7802`, to create a `RouteToken` from the other fields
    struct Custody {
        Mode mode;
        address token;
        uint8 decimals;
        string name;
        string symbol;
    }

    address internal constant NATIVE = address(0);

    // The getters have the names that ERC-20 tools expect.
    // solhint-disable immutable-vars-naming
    Mode public immutable mode;
    /// @notice The token on this chain; zero for the native token.
    address public immutable token;
    uint8 public immutable decimals;
    // solhint-enable immutable-vars-naming

    /// @notice The native tokens that a reserve has paid and not taken back. No more than that can leave the chain.
    uint256 public circulating;

    error BadToken(address token);
    error NotBacked(uint256 asked, uint256 circulating);
    /// @notice The token has charged a fee or changed the balance otherwise, which a route does not support.
    error InexactTransfer(uint256 asked);
    error PaymentFailed(address to);

    constructor(Custody memory custody) {
        address token_ = custody.token;
        if (custody.mode == Mode.Erc7802 && token_ == NATIVE) {
            token_ = address(new RouteToken(custody.name, custody.symbol, custody.decimals));
        }
        bool isNative = token_ == NATIVE;
        if (custody.mode != Mode.Lock && isNative != (custody.mode == Mode.Reserve)) revert BadToken(token_);
        (mode, token, decimals) = (custody.mode, token_, isNative ? 18 : IERC20Metadata(token_).decimals());
    }

    /// Takes the caller's tokens. Native tokens have come with the call.
    function _take(uint256 amount) internal {
        if (mode == Mode.Reserve) {
            if (amount > circulating) revert NotBacked(amount, circulating);
            circulating -= amount;
        } else if (mode == Mode.Erc7802) {
            IERC7802(token).crosschainBurn(msg.sender, amount);
        } else if (mode == Mode.XErc20) {
            IMintable(token).burn(msg.sender, amount);
        } else if (token != NATIVE) {
            uint256 before = IERC20(token).balanceOf(address(this));
            IERC20(token).safeTransferFrom(msg.sender, address(this), amount);
            if (IERC20(token).balanceOf(address(this)) != before + amount) revert InexactTransfer(amount);
            if (mode == Mode.FiatToken) IMintable(token).burn(amount);
        }
    }

    /// Pays tokens, or reverts with the token's reason.
    function _pay(address to, uint256 amount) internal {
        if (token == NATIVE) {
            if (mode == Mode.Reserve) circulating += amount;
            _payNative(to, amount);
        } else if (mode == Mode.Lock) {
            IERC20(token).safeTransfer(to, amount);
        } else if (mode == Mode.Erc7802) {
            IERC7802(token).crosschainMint(to, amount);
        } else {
            IMintable(token).mint(to, amount);
        }
    }

    function _payNative(address to, uint256 amount) internal {
        if (!LowLevelCall.callNoReturn(to, amount, "")) revert PaymentFailed(to);
    }
}
