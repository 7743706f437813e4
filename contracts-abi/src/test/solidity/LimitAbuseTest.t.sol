// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {TokenWorld} from "./TokenWorld.sol";

/// Checks the figures under "What it costs to use up a limit" in docs/integrate/TOKENS.md.
contract LimitAbuseTest is TokenWorld {
    uint128 private constant CAPACITY = 1000 ether;

    /// Just over the capacity and an hour's refill, so that its refund enters the queue.
    uint256 private constant FUNDS = 1042 ether;

    address private abuser = makeAddr("abuser");

    function setUp() public override {
        super.setUp();
        transfer(a, alice, COIN, alice, 100 ether);
        settle();
        a.bridge.setLimit(COIN, B, CAPACITY, CAPACITY / 1 days);
        vm.deal(abuser, FUNDS);
    }

    /// Sends a transfer with a call to an account without code, which fails and is refunded.
    function depositAndFail(uint256 amount) private {
        transfer(a, abuser, COIN, bob, amount, 0, hex"01");
        settle();
    }

    function lastWait() private view returns (uint256) {
        (, uint256 readyAt,,,) = a.bridge.delayed(a.bridge.delayedCount());
        return readyAt - time();
    }

    function test_twoFailedDepositsDelayAnExitByADay() public {
        depositAndFail(FUNDS);
        assertEq(lastWait() / 1 minutes, 60);
        pass(lastWait());
        release(a, 1);
        depositAndFail(CAPACITY);
        assertEq(abuser.balance, FUNDS, "only fees and gas are spent");
        assertApproxEqAbs(2 * a.bridge.quote(B, GAS, 1), 0.002 ether, 0.0005 ether);

        transfer(b, alice, address(b.otherCoin), bob, 50 ether);
        settle();
        assertEq(lastWait() / 1 hours, 25);

        transfer(b, alice, address(b.otherCoin), bob, 40 ether);
        settle();
        assertLt(lastWait(), 1 hours);
    }
}
