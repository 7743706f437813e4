// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Outbox} from "mallard/Outbox.sol";
import {Prices} from "mallard/Prices.sol";
import {World} from "./World.sol";

/// @title Two chains, and people who send tokens between them
abstract contract TokenWorld is World {
    address internal constant COIN = address(0);
    address internal alice = makeAddr("alice");
    address internal bob = makeAddr("bob");

    function setUp() public virtual override {
        super.setUp();
        a.outbox.setPrice(B, ordinaryPrice(), 550_000);
        b.outbox.setPrice(A, ordinaryPrice(), 550_000);
        vm.deal(alice, 1000 ether);
        a.token.mint(alice, 1000 ether);
        vm.prank(alice);
        a.token.approve(address(a.bridge), type(uint256).max);
    }

    /// @dev In wei for a unit of gas.
    function ordinaryPrice() internal pure virtual returns (uint56) {
        return 1 gwei;
    }

    /// @dev Sends as somebody who asks for the fee first; the fee is given to them, so that balances tell of transfers only.
    function transfer(Side storage from, address who, address token, address to, uint256 amount) internal {
        transfer(from, who, token, to, amount, 0, "");
    }

    function transfer(
        Side storage from,
        address who,
        address token,
        address to,
        uint256 amount,
        uint64 deadline,
        bytes memory data
    ) internal {
        transfer(from, who, token, to, amount, deadline, data, who.code.length == 0 ? address(0) : who);
    }

    function transfer(
        Side storage from,
        address who,
        address token,
        address to,
        uint256 amount,
        uint64 deadline,
        bytes memory data,
        address refundTo
    ) internal {
        uint64 there = from.id == A ? B : A;
        uint32 callGas = data.length == 0 ? 0 : GAS;
        uint256 fee = from.bridge.quote(there, callGas, data.length);
        vm.deal(who, who.balance + fee);
        uint256 value = token == COIN ? fee + amount : fee;
        vm.prank(who);
        from.bridge.send{value: value}(token, there, to, amount, deadline, callGas, data, refundTo);
    }

    /// @dev A third chain, 7, to which everything is free, and nothing really leaves.
    function bindThird(Side storage here, address bridge) internal {
        vm.mockCall(address(here.outbox), abi.encodeWithSelector(Prices.quote.selector, 7), abi.encode(0));
        vm.mockCall(address(here.outbox), abi.encodeWithSelector(Outbox.send.selector, 7), abi.encode(1));
        vm.mockCall(address(here.inbox), abi.encodeWithSignature("tableEnd(uint64)", 7), abi.encode(type(uint64).max));
        vm.mockCall(address(here.outbox), abi.encodeCall(Outbox.confirmedSetExpiry, (7)), abi.encode(type(uint64).max));
        here.bridge.bindPeer(7, bridge);
    }

    function pause(Side storage here, bool paused) internal {
        uint64 there = here.id == A ? B : A;
        vm.prank(guardian);
        here.bridge.setPaused(there, paused);
    }

    /// @dev As a stranger does it.
    function release(Side storage here, uint256 id) internal {
        vm.prank(guardian, guardian);
        here.bridge.release(id);
    }

    function releaseIfReady(Side storage here, uint256 id) internal {
        vm.prank(guardian, guardian);
        try here.bridge.release(id) {} catch {}
    }
}
