// SPDX-License-Identifier: Apache-2.0
// solhint-disable one-contract-per-file, func-name-mixedcase
pragma solidity ^0.8.24;

// Unit tests without chains or nodes, for `forge test` and `npx hardhat test solidity`.

import {ERC7786Recipient} from "@openzeppelin/contracts/crosschain/ERC7786Recipient.sol";
import {Test} from "forge-std/Test.sol";
import {Erc7930} from "mallard-contracts/Erc7930.sol";
import {Gateway} from "mallard-contracts/Gateway.sol";
import {MockBridge} from "mallard-contracts/testing/MockBridge.sol";
import {Guestbook} from "./Guestbook.sol";

/// An ERC-7786 application that shows the last text of one remote author.
contract Billboard is ERC7786Recipient {
    address private immutable GATEWAY;
    bytes32 private immutable AUTHOR;
    string public text;

    constructor(address gateway, bytes memory author) {
        (GATEWAY, AUTHOR) = (gateway, keccak256(author));
    }

    function _processMessage(address, bytes32, bytes calldata, bytes calldata payload) internal override {
        text = string(payload);
    }

    function _isAuthorizedGateway(address gateway, bytes calldata sender) internal view override returns (bool) {
        return gateway == GATEWAY && keccak256(sender) == AUTHOR;
    }
}

contract MockBridgeExample is Test {
    uint64 private constant A = 1;
    uint64 private constant B = 2;

    MockBridge private bridge;

    function setUp() public {
        bridge = new MockBridge(A, B, 1 gwei);
    }

    function test_aMallardAppHearsTheOutcome() public {
        Guestbook ours = new Guestbook(bridge.outbox(A));
        Guestbook theirs = new Guestbook(bridge.outbox(B));
        ours.meet(B, address(theirs));
        theirs.meet(A, address(ours));

        uint64 index = ours.write{value: ours.price(B, "hello")}(B, "hello");
        assertTrue(ours.isUnderWay(B, index));
        bridge.relay();

        assertEq(theirs.pages(), 1);
        assertFalse(ours.isUnderWay(B, index));
    }

    function test_anErc7786MessageIsPaidFromCredit() public {
        Gateway gateway = bridge.gateway(A);
        Billboard board = new Billboard(address(bridge.gateway(B)), Erc7930.format(A, address(this)));
        gateway.deposit{value: 1 ether}(address(this));

        bytes32 sendId = gateway.sendMessage(Erc7930.format(B, address(board)), "hello", new bytes[](0));
        assertEq(sendId, 0, "no payment is due");
        bridge.relay();

        assertEq(board.text(), "hello");
    }
}
