// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {IERC20} from "@openzeppelin/contracts/token/ERC20/IERC20.sol";
import {SafeERC20} from "@openzeppelin/contracts/token/ERC20/utils/SafeERC20.sol";
import {Address} from "@openzeppelin/contracts/utils/Address.sol";
import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";
import {ITokenBridge} from "./app/ITokenBridge.sol";
import {ITokenReceiver} from "./app/ITokenReceiver.sol";

/// @title Moves wrapped tokens from a bridge to its successor
/// @notice It stands on the tokens' home chain. A holder sends them home through the old bridge, with a call whose data
/// is `abi.encode(recipient)`, and it sends them back through the new one. If that fails, the old bridge refunds. It has
/// no owner, and keeps nothing but prepaid fees.
contract Migrator is ITokenReceiver {
    using SafeERC20 for IERC20;

    address private immutable OLD_BRIDGE;
    ITokenBridge private immutable NEW_BRIDGE;
    /// @notice Wei that a holder has prepaid for the new bridge's fee. The native token pays it out of the amount.
    mapping(address holder => uint256) public feeBalance;

    error OnlyOldBridge(address caller);
    error FeeNotCovered(uint256 available, uint256 fee);

    constructor(address oldBridge_, ITokenBridge newBridge_) {
        (OLD_BRIDGE, NEW_BRIDGE) = (oldBridge_, newBridge_);
    }

    /// @notice Takes the native token that the old bridge releases.
    receive() external payable {
        if (msg.sender != OLD_BRIDGE) revert OnlyOldBridge(msg.sender);
    }

    /// @notice Where tokens come from.
    function oldBridge() external view returns (address) {
        return OLD_BRIDGE;
    }

    /// @notice Where they go.
    function newBridge() external view returns (ITokenBridge) {
        return NEW_BRIDGE;
    }

    /// @notice Prepays fees for the account that will send on the other chain.
    function deposit(address holder) external payable {
        feeBalance[holder] += msg.value;
    }

    /// @notice Pays the caller what is left of its prepaid fees.
    function withdraw() external {
        uint256 amount = feeBalance[msg.sender];
        delete feeBalance[msg.sender];
        Address.sendValue(payable(msg.sender), amount);
    }

    /// @inheritdoc ITokenReceiver
    /// @dev The recipient's address also gets the refund here, should the new bridge fail to deliver.
    function onTokenReceived(address token, uint256 amount, uint64 source, address from, bytes calldata data)
        external
        returns (bytes4)
    {
        if (msg.sender != OLD_BRIDGE) revert OnlyOldBridge(msg.sender);
        address recipient = abi.decode(data, (address));
        uint256 fee = NEW_BRIDGE.quote(source, 0, 0);
        uint256 value = fee;
        if (token == address(0)) {
            if (amount <= fee) revert FeeNotCovered(amount, fee);
            (value, amount) = (amount, amount - fee);
        } else {
            if (feeBalance[from] < fee) revert FeeNotCovered(feeBalance[from], fee);
            feeBalance[from] -= fee;
            // A fee-on-transfer token arrives with less.
            amount = Math.min(amount, IERC20(token).balanceOf(address(this)));
            IERC20(token).forceApprove(address(NEW_BRIDGE), amount);
        }
        // solhint-disable-next-line check-send-result
        NEW_BRIDGE.send{value: value}(token, source, recipient, amount, 0, 0, "", recipient);
        return ITokenReceiver.onTokenReceived.selector;
    }
}
