// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Guarded} from "mallard/Guarded.sol";
import {IOutboxErrors} from "mallard/app/IOutbox.sol";
import {Outbox} from "mallard/Outbox.sol";
import {Prices} from "mallard/Prices.sol";
import {Streams} from "mallard/Streams.sol";
import {Entry} from "mallard/Types.sol";
import {World} from "./World.sol";

contract OutboxTest is World {
    function bindsBridges() internal pure override returns (bool) {
        return false;
    }

    /// [OUT-1] acc_i = keccak256(acc_{i-1} ‖ entryHash_i), over all fields, whatever they are.
    function testFuzz_accumulatorIsTheHashChainOfAllFields(
        address recipient,
        uint32 gasLimit,
        bool receipt,
        uint64 deadline,
        uint56 weiPerGas,
        bytes calldata payload
    ) public {
        gasLimit = uint32(bound(gasLimit, 10_000, 2_000_000));
        if (deadline != 0) deadline = uint64(bound(deadline, time(), time() + 366 days));
        uint8 flags = receipt ? 1 : 0;
        a.outbox.setPrice(B, weiPerGas, 1_000_000);
        uint256 fee = a.outbox.quote(B, gasLimit, 0, payload.length);
        vm.deal(address(this), fee * 2);
        bytes32 acc;
        for (uint64 i = 1; i <= 2; i++) {
            a.outbox.send{value: fee}(B, recipient, gasLimit, flags, deadline, payload);
            bytes32 entryHash = keccak256(
                abi.encode(A, B, i, address(this), recipient, gasLimit, flags, deadline, fee, keccak256(payload))
            );
            acc = keccak256(abi.encode(acc, entryHash));
            (uint64 count, bytes32 stored) = a.outbox.stream(B);
            assertEq(count, i);
            assertEq(stored, acc);
        }
        assertEq(sentCount(A), 2);
        assertEq(accOf(A, 2), acc, "the event says so too");
    }

    /// [OUT-1] Streams to two destinations are numbered by themselves.
    function test_streamsAreIndependent() public {
        connect7();
        a.outbox.send(B, address(1), GAS, 0, 0, "x");
        a.outbox.send(7, address(1), GAS, 0, 0, "x");
        (uint64 toB,) = a.outbox.stream(B);
        (uint64 to7,) = a.outbox.stream(7);
        assertEq(toB, 1);
        assertEq(to7, 1);
    }

    function test_limitsAreEnforced() public {
        vm.expectRevert(abi.encodeWithSelector(IOutboxErrors.PayloadTooLong.selector, 8193, 8192));
        a.outbox.send(B, address(1), GAS, 0, 0, new bytes(8193));
        vm.expectRevert(abi.encodeWithSelector(IOutboxErrors.GasLimitOutside.selector, 2_000_001, 10_000, 2_000_000));
        a.outbox.send(B, address(1), 2_000_001, 0, 0, "");
        vm.expectRevert(abi.encodeWithSelector(IOutboxErrors.GasLimitOutside.selector, 9_999, 10_000, 2_000_000));
        a.outbox.send(B, address(1), 9_999, 0, 0, "");
    }

    /// A deadline that has passed, or one in milliseconds, is a mistake that its sender hears of at once.
    function test_deadlinesThatMakeNoSenseAreRefused() public {
        uint256 last = time() + 366 days;
        uint64[3] memory bad = [uint64(time() - 1), uint64(last + 1), uint64(time() * 1000)];
        for (uint256 i = 0; i < bad.length; i++) {
            vm.expectRevert(abi.encodeWithSelector(IOutboxErrors.DeadlineOutside.selector, bad[i], time(), last));
            a.outbox.send(B, address(1), GAS, 0, bad[i], "");
        }
        a.outbox.send(B, address(1), GAS, 0, uint64(last), "");
    }

    /// What nobody would carry is refused and costs its sender nothing: this chain itself, and chains never connected.
    function testFuzz_unknownDestinationsAreRefused(uint64 destination) public {
        vm.assume(destination != B);
        vm.expectRevert(abi.encodeWithSelector(IOutboxErrors.UnknownDestination.selector, destination));
        a.outbox.send(destination, address(1), GAS, 0, 0, "");
        vm.expectRevert(abi.encodeWithSelector(IOutboxErrors.UnknownDestination.selector, A));
        a.outbox.send(A, address(1), GAS, 0, 0, "");
    }

    /// [DLV-4] The Outbox sends to a chain from when its Inbox accepts what comes from there.
    function test_addingASourceConnectsIt() public {
        vm.expectEmit(address(b.outbox));
        emit Outbox.Connected(7);
        b.inbox.addSource(7, a.registry.tableUpdate(EPOCH));
        vm.expectRevert(abi.encodeWithSelector(IOutboxErrors.NoPrice.selector, 7));
        b.outbox.send(7, address(1), GAS, 0, 0, "");
        b.outbox.setPrice(7, 0, 550_000);
        assertEq(b.outbox.send(7, address(1), GAS, 0, 0, ""), 1);
    }

    function connect7() private {
        vm.prank(address(a.inbox));
        a.outbox.connect(7);
        a.outbox.setPrice(7, 0, 550_000);
    }

    /// Nobody but its contracts writes entries of the bridge itself: a forged receipt would be a refund for nothing.
    function testFuzz_noUserEntryIsASystemEntry(uint8 flags) public {
        vm.assume(flags > 16);
        vm.expectRevert(abi.encodeWithSelector(IOutboxErrors.FlagsNotAllowed.selector, flags));
        a.outbox.send(B, address(1), GAS, flags, 0, "");
    }

    /// What comes back is paid for, and the entry says all that its flags include.
    function test_answersArePaidFor() public {
        a.outbox.setPrice(B, 5, 700_000);
        uint256 fee = a.outbox.quote(B, GAS, 1, 10);
        uint8[3] memory flags = [4, 8, 12];
        uint8[3] memory written = [5, 13, 13];
        vm.deal(address(this), 1 ether);
        for (uint256 i = 0; i < 3; i++) {
            uint256 withAnswer = fee + 5 * 1024 * 100;
            assertEq(a.outbox.quote(B, GAS, flags[i], 10), withAnswer);
            vm.expectRevert(abi.encodeWithSelector(IOutboxErrors.FeeTooLow.selector, fee, withAnswer));
            a.outbox.send{value: fee}(B, address(1), GAS, flags[i], 0, new bytes(10));
            a.outbox.send{value: withAnswer}(B, address(1), GAS, flags[i], 0, new bytes(10));
            assertEq(entriesOf(A, i + 1, i + 1)[0].flags, written[i]);
        }
    }

    function test_onlyTheBridgeWritesSystemEntriesAndCreditsFees() public {
        vm.expectRevert(abi.encodeWithSelector(Streams.OnlyInbox.selector, address(this)));
        a.outbox.sendSystem(B, "");
        vm.expectRevert(abi.encodeWithSelector(Streams.OnlyInbox.selector, address(this)));
        a.outbox.creditFees(B, EPOCH, 1);
        vm.expectRevert(abi.encodeWithSelector(Streams.OnlyInbox.selector, address(this)));
        a.outbox.connect(7);
        vm.expectRevert(abi.encodeWithSelector(Streams.OnlyInbox.selector, address(this)));
        a.outbox.confirm(B, 1, address(b.inbox));
        vm.expectRevert(abi.encodeWithSelector(Outbox.OnlyRegistry.selector, address(this)));
        a.outbox.announce(2, "");
        vm.expectRevert(
            abi.encodeWithSelector(Streams.WritersAlreadySet.selector, address(a.inbox), address(a.registry))
        );
        a.outbox.setWriters(address(this), address(this));
    }

    /// A chain that lies about fees reaches what was paid for messages to it, never more.
    function test_creditsAreBoundedByWhatWasPaidForThatChain() public {
        vm.deal(address(this), 10 ether);
        connect7();
        a.outbox.setPrice(B, 3000 gwei, 1_000_000 - GAS);
        a.outbox.setPrice(7, 5000 gwei, 1_000_000 - GAS);
        a.outbox.send{value: 3 ether}(B, address(1), GAS, 0, 0, "");
        a.outbox.send{value: 5 ether}(7, address(1), GAS, 0, 0, "");
        vm.prank(address(a.inbox));
        a.outbox.creditFees(B, EPOCH, 100 ether);
        assertEq(a.outbox.feesEarned(B, EPOCH), 3 ether);
        assertEq(a.outbox.feesHeld(B), 0);
        assertEq(a.outbox.feesHeld(7), 5 ether);
    }

    /// Each message pays for its gas, there and on the way back, and for its bytes; less is refused.
    function test_lessThanTheQuoteIsRefused() public {
        a.outbox.setPrice(B, 5, 700_000);
        uint256 fee = a.outbox.quote(B, 200_000, 0, 3);
        assertEq(fee, 5 * (700_000 + 200_000 + 300));
        vm.deal(address(this), fee);
        vm.expectRevert(abi.encodeWithSelector(IOutboxErrors.FeeTooLow.selector, fee - 1, fee));
        a.outbox.send{value: fee - 1}(B, address(1), 200_000, 0, 0, "abc");
        // This contract takes no coins: whoever pays exactly is not called.
        a.outbox.send{value: fee}(B, address(1), 200_000, 0, 0, "abc");
        assertEq(a.outbox.feesHeld(B), fee);
        assertEq(entriesOf(A, 1, 1)[0].fee, fee);
    }

    function test_whatIsOverComesBack() public {
        a.outbox.setPrice(B, 5, 700_000);
        uint256 fee = a.outbox.quote(B, GAS, 0, 0);
        address dapp = makeAddr("dapp");
        hoax(dapp, fee + 7);
        a.outbox.send{value: fee + 7}(B, address(1), GAS, 0, 0, "");
        assertEq(dapp.balance, 7);
        vm.deal(address(this), fee + 7);
        vm.expectRevert(abi.encodeWithSelector(IOutboxErrors.ChangeRefused.selector, address(this)));
        a.outbox.send{value: fee + 7}(B, address(1), GAS, 0, 0, "");
    }

    /// [EPOCH-5] A backlog holds no stake table back until the former one has ended. The bridge's own entries pass.
    function test_backlogIsBounded() public {
        uint256 most = a.outbox.BACKLOG_GAS_MAX();
        a.outbox.setPrice(B, 1, type(uint32).max);
        startHoax(makeAddr("dapp"), 1 ether);
        for (uint256 i = 0; i < 6; i++) a.outbox.send{value: 1e12}(B, address(1), GAS, 0, 0, "");
        uint256 waiting = a.outbox.backlog(B);
        assertEq(waiting, most);
        bytes memory reason = abi.encodeWithSelector(IOutboxErrors.BacklogTooLarge.selector, waiting, most);
        vm.expectRevert(reason);
        a.outbox.send{value: 1e12}(B, address(1), GAS, 0, 0, "");
        vm.expectRevert(reason);
        a.outbox.quote(B, GAS, 0, 0);
        vm.stopPrank();
        vm.prank(address(a.inbox));
        assertEq(a.outbox.sendSystem(B, hex"04"), 8, "behind the disturbance");
    }

    /// The more waits, the dearer: a surcharge that nobody gets, and that has a ceiling.
    function test_surchargeRisesWithWhatWaits() public {
        // A message costs 6 M of gas: every 500 make the next ones dearer.
        a.outbox.setPrice(B, 2, 6_000_000 - GAS);
        uint256 fee = a.outbox.quote(B, GAS, 0, 0);
        uint256 paid = 0;
        vm.deal(address(this), 40_000 * fee);
        for (uint256 i = 0; i < 3999; i++) {
            uint256 times = i < 3500 ? i / 500 + 1 : 8;
            assertEq(a.outbox.quote(B, GAS, 0, 0), times * fee);
            a.outbox.send{value: times * fee}(B, address(1), GAS, 0, 0, "");
            paid += times * fee;
            assertEq(a.outbox.feesHeld(B), (i + 1) * fee, "the surcharge is nobody's");
        }
        assertEq(address(a.outbox).balance, paid);
        vm.prank(address(a.inbox));
        a.outbox.creditFees(B, EPOCH, 3999 * fee);
        assertEq(a.outbox.quote(B, GAS, 0, 0), fee);
    }

    /// Whoever has the administrator's key can't close the way home: before messages are ten times as dear, days pass, and they
    /// never are dearer.
    function test_priceRisesSlowlyAndHasACeilingForGood() public {
        beginAt(10 gwei);
        vm.expectRevert(abi.encodeWithSelector(Prices.PriceSetTooRecently.selector, time() + 1 days));
        a.outbox.setPrice(B, 11 gwei, 700_000);
        pass(1 days);
        refusePrice(type(uint56).max, 700_000, type(uint56).max, 5 gwei, 20 gwei);
        refusePrice(20 gwei, 800_000, 16e15, 3.5e15, 14e15);
        uint256 first = a.outbox.quote(B, GAS, 0, 100);
        for (uint56 price = 20 gwei; price <= 80 gwei; price *= 2) {
            a.outbox.setPrice(B, price, 700_000);
            pass(1 days);
        }
        refusePrice(100 gwei + 1, 700_000, 100 gwei + 1, 40 gwei, 100 gwei);
        refusePrice(100 gwei, 700_001, 70_000.1e12, 28e15, 70e15);
        a.outbox.setPrice(B, 100 gwei, 700_000);
        assertEq(a.outbox.quote(B, GAS, 0, 100), 10 * first);
    }

    /// Nor can he make messages free, and fill the stream for nothing: they never cost less than a tenth.
    function test_priceFallsSlowlyAndHasAFloorForGood() public {
        beginAt(10 gwei);
        pass(1 days);
        refusePrice(0, 700_000, 0, 5 gwei, 20 gwei);
        refusePrice(5 gwei, 699_999, 5 gwei * 699_999, 3.5e15, 14e15);
        for (uint56 price = 5 gwei; price > 1 gwei; price /= 2) {
            a.outbox.setPrice(B, price, 700_000);
            pass(1 days);
        }
        refusePrice(1 gwei - 1, 700_000, 1 gwei - 1, 1 gwei, 2.5 gwei);
        refusePrice(1 gwei, 699_999, 699_999 gwei, 700_000 gwei, 1.75e15);
        a.outbox.setPrice(B, 1 gwei, 700_000);
    }

    /// Where gas was next to nothing at first, it may become something.
    function test_priceMayAlwaysRiseToAGwei() public {
        beginAt(0);
        pass(1 days);
        refusePrice(1 gwei + 1, 700_000, 1 gwei + 1, 0, 1 gwei);
        a.outbox.setPrice(B, 1 gwei, 700_000);
    }

    /// One message of a stranger's would pin it.
    function test_slipInTheGasOfAMessageIsRefused() public {
        refusePrice(1 gwei, 0, 0, 550_000, type(uint32).max);
        refusePrice(1 gwei, 549_999, 549_999, 550_000, type(uint32).max);
        a.outbox.setPrice(B, 1 gwei, uint32(a.outbox.messageGasFor(0)));
    }

    /// @dev Before the first message mistakes can be mended.
    function beginAt(uint56 weiPerGas) private {
        a.outbox.setPrice(B, type(uint56).max, 700_000);
        a.outbox.setPrice(B, weiPerGas, 700_000);
        uint256 fee = a.outbox.quote(B, GAS, 0, 0);
        vm.deal(address(this), fee);
        a.outbox.send{value: fee}(B, address(1), GAS, 0, 0, "");
    }

    function refusePrice(uint56 weiPerGas, uint32 messageGas, uint256 given, uint256 min, uint256 max) private {
        vm.expectRevert(abi.encodeWithSelector(Prices.PriceOutside.selector, given, min, max));
        a.outbox.setPrice(B, weiPerGas, messageGas);
    }

    function test_onlyTheAdministratorSetsPricesOfConnectedChains() public {
        vm.expectRevert(abi.encodeWithSelector(IOutboxErrors.UnknownDestination.selector, 7));
        a.outbox.setPrice(7, 1, 1);
        vm.prank(guardian);
        vm.expectRevert(abi.encodeWithSelector(Guarded.OnlyAdmin.selector, guardian));
        a.outbox.setPrice(B, 1, 1);
    }

    function test_pauseStopsSendingAndNothingElse() public {
        vm.expectRevert(abi.encodeWithSelector(Guarded.OnlyGuardian.selector, address(this)));
        a.outbox.setPaused(B, true);
        vm.prank(guardian);
        a.outbox.setPaused(B, true);
        vm.expectRevert(Guarded.IsPaused.selector);
        a.outbox.send(B, address(1), GAS, 0, 0, "");
        vm.prank(guardian);
        a.outbox.setPaused(B, false);
        assertEq(a.outbox.send(B, address(1), GAS, 0, 0, ""), 2, "behind the entry that reports the pause");
    }

    /// Whoever has the administrator's rights lets a pause last, a week more each time.
    function test_onlyTheAdministratorProlongsAPause() public {
        vm.expectRevert(abi.encodeWithSelector(Guarded.NotPaused.selector, B));
        a.bridge.prolongPause(B);
        vm.startPrank(guardian);
        a.bridge.setPaused(B, true);
        vm.expectRevert(abi.encodeWithSelector(Guarded.OnlyAdmin.selector, guardian));
        a.bridge.prolongPause(B);
        vm.stopPrank();
        pass(6 days);
        a.bridge.prolongPause(B);
        pass(7 days - 1);
        assertTrue(a.bridge.isPaused(B));
        pass(1);
        assertFalse(a.bridge.isPaused(B));
        pass(63 days);
        vm.prank(guardian);
        a.bridge.setPaused(B, true); // it rests no longer for what others have decided
    }

    function test_onlyTheAdministratorHandsOver() public {
        vm.prank(guardian);
        vm.expectRevert(abi.encodeWithSelector(Guarded.OnlyAdmin.selector, guardian));
        a.outbox.setAdmin(guardian);
        a.outbox.setGuardian(address(5));
        assertEq(a.outbox.guardian(), address(5));
        a.outbox.setAdmin(address(0));
        vm.expectRevert(abi.encodeWithSelector(Guarded.OnlyAdmin.selector, address(this)));
        a.outbox.setGuardian(guardian);
    }
}
