// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {TokenBridge} from "mallard/TokenBridge.sol";
import {Entry} from "mallard/Types.sol";
import {FLAG_REFUND} from "mallard/app/IOutbox.sol";
import {HostileWorld} from "./HostileWorld.sol";

/// [DLV-4] B's validators forge a transfer that fails on A. The honest A answers it, and B's bridge must not refund it.
contract ForgedRefundTest is HostileWorld {
    function setUp() public override {
        super.setUp();
        settle();
    }

    function forgeExpired(Entry memory e) private {
        (e.deadline, e.flags) = (1, FLAG_REFUND);
        forge(B, e);
        relay(A);
    }

    function test_aTransferThatWasNeverSentIsNotRefunded() public {
        throttle();
        pause(a, true);
        forgeExpired(theft(LOCKED));
        assertEq(b.otherToken.totalSupply(), LOCKED);
        assertEq(b.bridge.delayedCount(), 0);
    }

    function test_aRefundOfAnotherAmountIsNotPaid() public {
        sendHome(1 ether);
        Entry memory e = theft(LOCKED);
        e.payload = abi.encodePacked(A, a.token, LOCKED, alice, alice);
        forgeExpired(e);
        assertEq(b.otherToken.totalSupply(), LOCKED - 1 ether);
    }

    function test_aTransferThatWasPaidIsNotRefundedUnderAnotherIndex() public {
        sendHome(LOCKED);
        Entry memory copy = entryAt(B, lastIndex(B));
        settle();
        forgeExpired(copy);
        assertEq(b.otherToken.totalSupply(), 0);
    }

    function test_aRefundThatWasReleasedFromTheQueueIsNotPaidAgain() public {
        transfer(a, alice, COIN, alice, 10 ether);
        transfer(a, alice, COIN, alice, 10 ether, uint64(time()), "", bob);
        uint64 index = lastIndex(A);
        bytes memory answer =
            abi.encodePacked(uint8(2), index, uint8(3), a.bridge, uint16(0), entryAt(A, index).payload);
        pause(a, true);
        forge(B, system(answer));
        pause(a, false);
        release(a, 1);
        assertEq(bob.balance, 10 ether);
        forge(B, system(answer));
        assertEq(bob.balance, 10 ether);
        assertEq(a.bridge.escrowed(COIN, B), 10 ether);
    }

    function test_anotherSendersMessageProvesNoTransfer() public {
        Entry memory e = theft(LOCKED);
        hoax(thief);
        // solhint-disable-next-line check-send-result
        b.outbox.send{value: 1 ether}(A, thief, GAS, 0, 0, e.payload);
        forgeExpired(e);
        assertEq(b.otherToken.totalSupply(), LOCKED);
    }

    /// A would skip it after the rewind, because it has told B that this transfer failed.
    function test_aTransferWhoseForgedCopyHasFailedIsRefused() public {
        Entry memory copy = theft(0);
        copy.payload = abi.encodePacked(A, a.token, LOCKED, alice, alice);
        forgeExpired(copy);
        hoax(alice);
        refused(TokenBridge.AlreadyAnswered.selector);
        // solhint-disable-next-line check-send-result
        b.bridge.send{value: 1 ether}(address(b.otherToken), A, alice, LOCKED, 0, 0, "", address(0));
        sendHome(LOCKED - 1);
    }
}
