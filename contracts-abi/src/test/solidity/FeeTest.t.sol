// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {console} from "forge-std/console.sol";
import {Inbox} from "mallard/Inbox.sol";
import {IMessageReceiver, IReceiptReceiver} from "mallard/app/IMessageReceiver.sol";
import {Certificate, Entry} from "mallard/Types.sol";
import {World} from "./World.sol";

/// @dev Does what costs those who carry its messages most: it burns, refuses or returns much, and burns what it is told with.
contract Wastrel is IMessageReceiver, IReceiptReceiver {
    function onMessageDelivered(uint64, uint64, address, bytes calldata payload) external pure {
        if (payload.length != 0 && payload[0] == 0x01) burn();
        answer(payload.length != 0 && payload[0] == 0x02);
    }

    /// @dev Whoever asks.
    fallback() external {
        answer(false);
    }

    function answer(bool isReason) private pure {
        assembly ("memory-safe") {
            let m := mload(0x40)
            for { let i := 0 } lt(i, 1024) { i := add(i, 32) } { mstore(add(m, i), not(0)) }
            if isReason { revert(m, 1024) }
            return(m, 1024)
        }
    }

    function onReceipt(uint64, uint64, uint8, bytes calldata, bytes calldata) external pure {
        burn();
    }

    function burn() private pure {
        assembly {
            invalid()
        }
    }
}

/// Filling a stream costs whoever does it more than it costs those who empty it: whatever the messages are, and wherever gas is
/// dearer, the fee is at least what their delivery and all that comes back cost. 100 validators on each side.
contract FeeTest is World {
    uint256 private constant SIGNERS = 67;
    uint256 private constant MASK = (1 << SIGNERS) - 1;

    Wastrel private dapp;
    Wastrel private there;
    uint256 private weiThere;
    uint256 private weiHere;
    uint256 private earned;

    function bindsBridges() internal pure override returns (bool) {
        return false;
    }

    function stakesOfAll() internal pure override returns (uint96[] memory all) {
        all = new uint96[](100);
        for (uint256 i = 0; i < all.length; i++) all[i] = 1 ether;
    }

    function setUp() public override {
        super.setUp();
        (dapp, there) = (new Wastrel(), new Wastrel());
        vm.deal(address(dapp), 1 ether);
    }

    /// forge-config: default.isolate = true
    function test_everyMessagePaysItsWay() public {
        checkAll(1, 1);
    }

    /// A message that fails comes back, and burns gas here: its sender pays for that at what gas costs here.
    /// forge-config: default.isolate = true
    function test_everyMessagePaysItsWayWhereGasIsDearerHere() public {
        checkAll(1, 20);
    }

    /// forge-config: default.isolate = true
    function test_everyMessagePaysItsWayWhereGasIsDearerThere() public {
        checkAll(20, 1);
    }

    /// forge-config: default.isolate = true
    function test_deliveringTheLargestMessagesPays() public {
        (weiThere, weiHere) = (1, 1);
        a.outbox.setPrice(B, 1, uint32(a.outbox.messageGasFor(2 * SIGNERS)));
        check("the first, which is kept     ", 1, 2_000_000, 16, hex"01");
        check("10 that come back            ", 10, 2_000_000, 2, hex"01");
    }

    function checkAll(uint256 weiThere_, uint256 weiHere_) private {
        (weiThere, weiHere) = (weiThere_, weiHere_);
        uint256 price = weiThere > weiHere ? weiThere : weiHere;
        a.outbox.setPrice(B, uint56(price), uint32(a.outbox.messageGasFor(2 * SIGNERS)));
        // Nothing is counted from zero any more.
        carry(1, GAS, 1, "");
        console.log("what                                      fee  cost there   cost here");
        check("a lone drip                  ", 1, 10_000, 0, "");
        check("100 drips                    ", 100, 10_000, 0, "");
        check("with a receipt               ", 1, 10_000, 1, "");
        check("2,000,000 of gas, burnt      ", 1, 2_000_000, 2, hex"01");
        check("8 KB                         ", 1, 10_000, 0, filled(0x00));
        check("8 KB that fail and come back ", 1, 10_000, 2, filled(0x01));
        check("30 of them                   ", 30, 10_000, 2, filled(0x01));
        check("one with a long reason       ", 1, 10_000, 2, hex"02");
        check("8 KB with a long reason      ", 1, 10_000, 1, filled(0x02));
        check("an answer                    ", 1, 10_000, 4, "");
        check("100 answers                  ", 100, 10_000, 4, "");
        check("8 KB and an answer           ", 1, 10_000, 4, filled(0x00));
        check("an answer to 8 KB            ", 1, 10_000, 8, filled(0x00));
        check("one that fails and is kept   ", 1, 10_000, 16, hex"01");
    }

    function filled(bytes1 first) private pure returns (bytes memory payload) {
        payload = new bytes(8192);
        for (uint256 i = 1; i < payload.length; i++) payload[i] = 0xff;
        payload[0] = first;
    }

    function check(string memory what, uint256 count, uint32 gasLimit, uint8 flags, bytes memory payload) private {
        earned = earnedByDelivering();
        (uint256 fee, uint256 gasThere, uint256 gasHere) = carry(count, gasLimit, flags, payload);
        (uint256 costThere, uint256 costHere) = (gasThere * weiThere, gasHere * weiHere);
        console.log(string.concat(what, column(fee), column(costThere), column(costHere)));
        assertGe(fee, costThere + costHere, what);
        assertGe(earnedByDelivering() - earned, costThere, string.concat("delivering pays: ", what));
    }

    /// @dev The submitter is no validator, so its part of the fees waits.
    function earnedByDelivering() private view returns (uint256) {
        return a.outbox.deliveryFeesWaiting(B);
    }

    function column(uint256 value) private pure returns (string memory text) {
        text = vm.toString(value);
        while (bytes(text).length < 12) text = string.concat(" ", text);
    }

    /// @dev Sends messages in one go; what they paid, and what their deliveries took on both chains.
    function carry(uint256 count, uint32 gasLimit, uint8 flags, bytes memory payload)
        private
        returns (uint256 fee, uint256 gasThere, uint256 gasHere)
    {
        fee = count * a.outbox.quote(B, gasLimit, flags, payload.length);
        for (uint256 i = 0; i < count; i++) {
            uint256 one = a.outbox.quote(B, gasLimit, flags, payload.length);
            vm.prank(address(dapp));
            a.outbox.send{value: one}(B, address(there), gasLimit, flags, 0, payload);
        }
        gasThere = deliver(A);
        gasHere = deliver(B);
    }

    function deliver(uint64 source) private returns (uint256) {
        uint256 last = sentCount(source);
        Inbox inbox = inboxFor(source);
        (uint64 count,,,) = inbox.stream(source);
        Entry[] memory entries = entriesOf(source, count + 1, last);
        Certificate memory c = certify(source, last, MASK);
        bytes memory call = abi.encodeCall(Inbox.deliver, (source, entries, c));
        vm.prank(SUBMITTER, SUBMITTER);
        (bool ok,) = address(inbox).call(call);
        // Each call is a transaction of its own here, and its gas is counted as a chain does.
        uint256 gas = vm.lastCallGas().gasTotalUsed;
        assertTrue(ok);
        return gas;
    }
}
