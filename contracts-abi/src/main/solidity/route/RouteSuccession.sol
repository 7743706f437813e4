// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {IERC20} from "@openzeppelin/contracts/token/ERC20/IERC20.sol";
import {SafeERC20} from "@openzeppelin/contracts/token/ERC20/utils/SafeERC20.sol";
import {RoutePayouts} from "./RoutePayouts.sol";
import {RouteToken} from "./RouteToken.sol";

/// @title How funds enter a route's contract besides transfers, and how it hands them to a successor
/// @notice A successor has the same token and mode, but its own links, and may use other core contracts.
abstract contract RouteSuccession is RoutePayouts {
    using SafeERC20 for IERC20;

    /// @notice The contract that this one succeeds; zero for none.
    // solhint-disable-next-line immutable-vars-naming
    address public immutable predecessor;
    /// @notice Whether the token is a `RouteToken` that this contract or a predecessor has created.
    // solhint-disable-next-line immutable-vars-naming
    bool public immutable hasOwnToken;

    event ReserveFunded(address indexed from, uint256 amount);
    /// @param amount the locked tokens or the reserve; zero if the contract mints
    event HandedOver(address indexed successor, uint256 amount);
    event Inherited(address indexed predecessor, uint256 amount);

    error NoReserve();
    error BadPredecessor(address predecessor);
    error BadSuccessor(address successor);
    error LinkIsOpen(uint64 chain);

    constructor(address predecessor_, bool hasCreatedToken) {
        (predecessor, awaitsHandOver) = (predecessor_, predecessor_ != address(0));
        RouteSuccession former = RouteSuccession(payable(predecessor_));
        if (awaitsHandOver && (former.token() != token || former.mode() != mode)) revert BadPredecessor(predecessor_);
        hasOwnToken = awaitsHandOver ? former.hasOwnToken() : hasCreatedToken;
    }

    /// @notice Adds to a reserve, whose native tokens leave only as payouts or to a successor.
    // solhint-disable-next-line no-complex-fallback
    receive() external payable {
        if (mode != Mode.Reserve) revert NoReserve();
        if (awaitsHandOver) revert AwaitsHandOver();
        _requireNoSuccessor();
        emit ReserveFunded(msg.sender, msg.value);
    }

    /// @notice Gives the locked tokens, the reserve or the right to mint a `RouteToken` to a contract that names this one as
    /// its predecessor, and has the same issuer. All links must be closed. They stay paused forever, so **a transfer that
    /// is neither paid nor refunded yet is lost**. Any other token's administrator must grant the successor its rights.
    function handOver(RouteSuccession next) external onlyIssuer {
        _requireNoSuccessor();
        if (awaitsHandOver) revert AwaitsHandOver();
        if (next.predecessor() != address(this) || next.issuer() != issuer) revert BadSuccessor(address(next));
        successor = address(next);
        for (uint256 i = 0; i < linked.length; ++i) {
            Link storage link_ = linkWith[linked[i]];
            if (link_.stage == Stage.Open || link_.stage == Stage.Used) revert LinkIsOpen(linked[i]);
            link_.isPaused = true;
        }
        uint256 amount = 0;
        if (token == NATIVE) amount = address(this).balance;
        else if (mode == Mode.Lock) amount = IERC20(token).balanceOf(address(this));
        uint256 paidOut = circulating;
        circulating = 0;
        emit HandedOver(address(next), amount);
        if (hasOwnToken) RouteToken(token).setRoute(address(next));
        if (token != NATIVE && amount != 0) IERC20(token).safeTransfer(address(next), amount);
        next.inherit{value: token == NATIVE ? amount : 0}(amount, paidOut);
    }

    /// @notice Takes over from the predecessor, which alone may call.
    function inherit(uint256 amount, uint256 circulating_) external payable {
        if (msg.sender != predecessor || !awaitsHandOver) revert BadPredecessor(msg.sender);
        (awaitsHandOver, circulating) = (false, circulating_);
        emit Inherited(msg.sender, amount);
    }
}
