// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {FAILED, IMessageReceiver, IReceiptReceiver} from "mallard/app/IMessageReceiver.sol";
import {ITokenBridge} from "mallard/app/ITokenBridge.sol";
import {Symbolic} from "./Symbolic.sol";

interface IBridge is ITokenBridge, IMessageReceiver, IReceiptReceiver {
    function bindPeer(uint64 chain, address bridge) external;
    function registerHome(address token) external;
    function setLimit(address token, uint64 chain, uint128 capacity, uint128 perSecond) external;
    function setPaused(uint64 chain, bool paused) external;
    function cancel(uint256 id) external;
    function delayedCount() external view returns (uint256);
    function escrowed(address token, uint64 chain) external view returns (uint256);
    function limitOf(address token, uint64 chain) external view returns (uint256 capacity, uint256 perSecond, uint256 room);
}

/// @title An Inbox that has rewound nothing, and an Outbox that takes every message without a fee
contract OpenStreams {
    uint64 private sentCount;

    function quote(uint64, uint256, uint8, uint256) external pure returns (uint256) {
        return 0;
    }

    function send(uint64, address, uint32, uint8, uint64, bytes calldata) external payable returns (uint64) {
        return ++sentCount;
    }

    function tableEnd(uint64) external pure returns (uint64) {
        return type(uint64).max;
    }

    function confirmedSetExpiry(uint64) external pure returns (uint256) {
        return type(uint64).max;
    }

    function isUnderNotice(uint64) external pure returns (bool) {
        return false;
    }

    function recoveryOf(uint64) external pure returns (bool, uint48, uint40, uint48, uint32) {
        return (false, 0, 0, 0, 0);
    }

    function isVoid(uint64, bytes32) external pure returns (bool) {
        return false;
    }

    function noteDisturbance(uint64) external pure returns (bool) {
        return true;
    }

    // solhint-disable-next-line no-empty-blocks
    function noteCancelled(uint64, bytes32, bytes32) external {}
}

/// @title The shipped TokenBridge. This contract is its administrator, its guardian and its only sender
abstract contract BridgeHarness is Symbolic {
    address internal constant NATIVE = address(0);
    address internal constant PEER = address(0xb0b);
    /// @dev An account without code.
    address internal constant PLAIN = address(0xa11ce);

    IBridge internal bridge;
    /// @dev The token of this check.
    address internal token;
    address private streams;

    function setUp() public virtual {
        VM.warp(START);
        VM.deal(address(this), 1 << 100);
        streams = address(new OpenStreams());
        bridge = IBridge(deploy("TokenBridge", abi.encode(streams, streams, this)));
        bridge.bindPeer(REMOTE, PEER);
        bridge.registerHome(NATIVE);
    }

    function tryCall(bytes memory data, uint256 value) internal returns (bool ok) {
        (ok,) = address(bridge).call{value: value}(data);
    }

    function tryAsInbox(bytes memory data) private returns (bool) {
        VM.prank(streams, PLAIN);
        return tryCall(data, 0);
    }

    function tryDeposit(uint256 amount, address refundTo) internal returns (bool) {
        // solhint-disable-next-line check-send-result
        bytes memory data = abi.encodeCall(ITokenBridge.send, (token, REMOTE, PLAIN, amount, 0, 0, "", refundTo));
        return tryCall(data, token == NATIVE ? amount : 0);
    }

    function payloadOf(uint256 amount, address refundTo, address recipient) private view returns (bytes memory) {
        return abi.encodePacked(uint64(block.chainid), token, amount, refundTo, recipient);
    }

    /// @dev A transfer arrives from the remote chain, which may have forged it.
    function tryArrive(uint256 amount, address recipient) internal returns (bool) {
        return tryAsInbox(abi.encodeCall(bridge.onMessageDelivered, (REMOTE, 1, PEER, payloadOf(amount, PLAIN, recipient))));
    }

    /// @dev The remote chain says that a deposit has failed.
    function tryAnswer(uint64 index, uint256 amount, address refundTo) internal returns (bool) {
        return tryAsInbox(abi.encodeCall(bridge.onReceipt, (REMOTE, index, FAILED, "", payloadOf(amount, refundTo, PLAIN))));
    }
}
