// SPDX-License-Identifier: Apache-2.0
// solhint-disable-next-line compiler-version
pragma solidity >=0.8.20;

import {Gateway} from "../Gateway.sol";
import {MockChain} from "./MockChain.sol";

/// @title Two bridged chains in one EVM, for unit tests with Foundry or Hardhat
/// @notice Deploy each side of an application with its chain's `outbox` or `gateway`, send, and call `relay`. The
/// gateways are the real contract. `block.chainid` is the same on both sides.
contract MockBridge {
    /// @notice A chain's Outbox, which is its Inbox too.
    mapping(uint64 chain => MockChain) public outbox;
    /// @notice A chain's ERC-7786 gateway, linked with the other one.
    mapping(uint64 chain => Gateway) public gateway;
    MockChain private first;
    MockChain private second;

    /// @param weiPerGas the price of messages; with 0 they are free, and the gateways need no credit
    constructor(uint64 a, uint64 b, uint256 weiPerGas) {
        (first, second) = (_create(a, weiPerGas), _create(b, weiPerGas));
        first.connect(second);
        second.connect(first);
        gateway[a].link(b, address(gateway[b]));
        gateway[b].link(a, address(gateway[a]));
    }

    /// @notice Delivers messages and outcomes in both directions until none is left, or all wait behind a pause.
    function relay() external {
        bool hasMoved = true;
        while (hasMoved) {
            hasMoved = second.deliverNext() || first.answerNext() || first.deliverNext() || second.answerNext();
        }
    }

    function _create(uint64 id, uint256 weiPerGas) private returns (MockChain chain) {
        chain = new MockChain(id, weiPerGas);
        outbox[id] = chain;
        gateway[id] = new Gateway(chain, address(this));
    }
}
