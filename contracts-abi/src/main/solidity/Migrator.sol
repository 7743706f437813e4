// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {IERC20} from "@openzeppelin/contracts/token/ERC20/IERC20.sol";
import {SafeERC20} from "@openzeppelin/contracts/token/ERC20/utils/SafeERC20.sol";
import {Address} from "@openzeppelin/contracts/utils/Address.sol";
import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";
import {ITokenBridge} from "./app/ITokenBridge.sol";
import {ITokenReceiver} from "./app/ITokenReceiver.sol";

/// @title Moves wrapped tokens from a bridge to its successor
/// @notice This contract is deployed on the tokens' origin chain. A holder sends wrapped tokens to it through the old
/// bridge, with a call whose data is `abi.encode(recipient)`, and it sends the released tokens back through the new bridge.
/// If that call fails, the old bridge refunds the holder. The contract has no owner, and holds only prepaid fees.
contract Migrator is ITokenReceiver {
    using SafeERC20 for IERC20;

    address private immutable OLD_BRIDGE;
    ITokenBridge private immutable NEW_BRIDGE;
    /// @notice The wei that a holder has prepaid for the new bridge's fees. A transfer of the native token pays its fee out
    /// of the transferred amount instead.
    mapping(address holder => uint256) public feeBalance;

    error OnlyOldBridge(address caller);
    error FeeNotCovered(uint256 available, uint256 fee);

    constructor(address oldBridge_, ITokenBridge newBridge_) {
        (OLD_BRIDGE, NEW_BRIDGE) = (oldBridge_, newBridge_);
    }

    /// @notice Accepts the native token that the old bridge releases.
    receive() external payable {
        if (msg.sender != OLD_BRIDGE) revert OnlyOldBridge(msg.sender);
    }

    /// @notice Returns the bridge from which tokens are migrated.
    function oldBridge() external view returns (address) {
        return OLD_BRIDGE;
    }

    /// @notice Returns the bridge to which tokens are migrated.
    function newBridge() external view returns (ITokenBridge) {
        return NEW_BRIDGE;
    }

    /// @notice Prepays fees for the account that will send on the other chain.
    function deposit(address holder) external payable {
        feeBalance[holder] += msg.value;
    }

    /// @notice Pays the caller's unused prepaid fees back to it.
    function withdraw() external {
        uint256 amount = feeBalance[msg.sender];
        delete feeBalance[msg.sender];
        Address.sendValue(payable(msg.sender), amount);
    }

    /// @inheritdoc ITokenReceiver
    /// @dev If the new bridge fails to deliver, the refund goes to the recipient's address on this chain.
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
            // With a fee-on-transfer token, this contract has received less than `amount`.
            amount = Math.min(amount, IERC20(token).balanceOf(address(this)));
            IERC20(token).forceApprove(address(NEW_BRIDGE), amount);
        }
        // solhint-disable-next-line check-send-result
        NEW_BRIDGE.send{value: value}(token, source, recipient, amount, 0, 0, "", recipient);
        return ITokenReceiver.onTokenReceived.selector;
    }
}
