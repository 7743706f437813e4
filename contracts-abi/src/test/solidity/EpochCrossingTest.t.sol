// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Certificates} from "mallard/Certificates.sol";
import {EcdsaCertificates} from "mallard/EcdsaCertificates.sol";
import {Inbox} from "mallard/Inbox.sol";
import {Outbox} from "mallard/Outbox.sol";
import {RemoteSets} from "mallard/RemoteSets.sol";
import {SystemPayload} from "mallard/SystemPayload.sol";
import {Certificate, Entry, StakeTable} from "mallard/Types.sol";
import {Recorder} from "./Receivers.sol";
import {World} from "./World.sol";

/// [EPOCH-1] A stake table travels in the stream: up to it the former validators certify, behind it the new ones.
contract EpochCrossingTest is World {
    Recorder private recorder;
    uint256 private newcomer;

    function setUp() public override {
        super.setUp();
        recorder = new Recorder();
        newcomer = uint256(keccak256("newcomer"));
        secretOf[vm.addr(newcomer)] = newcomer;
    }

    function send() private {
        a.outbox.send(B, address(recorder), GAS, 0, 0, "");
    }

    /// @dev Message 1, the end of the first epoch, message 3; the newcomer has most of the stake behind it.
    function change() private {
        send();
        join(a, newcomer, 400 ether);
        endEpoch(a);
        send();
    }

    function epochAtB() private view returns (uint64 epoch) {
        (,, epoch,) = b.inbox.stream(A);
    }

    function countAtB() private view returns (uint64 count) {
        (count,,,) = b.inbox.stream(A);
    }

    function test_tableCrossesAndIsConfirmed() public {
        change();
        relay(A);
        assertEq(recorder.count(), 2);
        assertEq(epochAtB(), 2);
        (address[] memory k, uint96[] memory s, uint256 u, uint256 r) = b.inbox.stakeTable(A, 2);
        assertEq(k.length, 5);
        for (uint256 i = 0; i < 5; i++) if (k[i] == vm.addr(newcomer)) assertEq(s[i], 400 ether);
        assertEq(u, uint256(500 ether - 1) / 3);
        assertEq(r, u);
        (k, s,,) = b.inbox.stakeTable(A, 1);
        assertEq(keccak256(abi.encode(k, s)), keccak256(abi.encode(validators, stakes)), "the former one stays");
        assertEq(a.outbox.confirmedEpoch(B), 1);
        assertEq(a.outbox.confirmedAt(2), 0);
        relay(B);
        assertEq(a.outbox.confirmedEpoch(B), 2);
        assertEq(a.outbox.confirmedAt(2), time());
    }

    /// Both chains change their validators at the same time, again and again, and everything arrives.
    function test_bothSidesChangeAtOnce() public {
        for (uint256 i = 1; i <= 5; i++) {
            change();
            b.outbox.send(A, address(recorder), GAS, 0, 0, "");
            join(b, newcomer, 400 ether);
            endEpoch(b);
            settle();
            assertEq(recorder.count(), 3 * i);
            assertEq(a.outbox.confirmedEpoch(B), i + 1);
            assertEq(b.outbox.confirmedEpoch(A), i + 1);
            newcomer++;
            secretOf[vm.addr(newcomer)] = newcomer;
        }
    }

    /// What the former validators sign behind their end is nothing, in their own epoch's name or in the next one's.
    function test_formerTableCertifiesNothingBehindItsEnd() public {
        change();
        relaySome(A, 2, ALL);
        Entry[] memory entries = entriesOf(A, 3, 3);
        Certificate memory c = certify(A, 3, ALL);
        for (uint64 epoch = 1; epoch <= 2; epoch++) {
            Certificate memory old = Certificate(epoch, c.sequence, c.header, "", "");
            bytes32 digest = b.inbox.attestationDigest(A, epoch, c.sequence, 3, accOf(A, 3), c.header);
            (old.signers, old.signatures) = sign(digest, ALL);
            if (epoch == 1) vm.expectRevert(abi.encodeWithSelector(Certificates.WrongEpoch.selector, 2, 1));
            else vm.expectRevert(EcdsaCertificates.WrongSigner.selector);
            submit(A, entries, old);
        }
        submit(A, entries, c);
        assertEq(recorder.count(), 2);
    }

    /// A certificate by the former validators never reaches beyond the table that replaces them.
    function test_nothingFollowsATableInADelivery() public {
        change();
        Entry[] memory entries = entriesOf(A, 1, 3);
        Certificate memory c = certify(A, 3, ALL);
        vm.expectRevert(abi.encodeWithSelector(Inbox.EpochEnds.selector, 2));
        submit(A, entries, c);
        assertEq(countAtB(), 0);
        assertEq(epochAtB(), 1);
        relay(A);
        assertEq(recorder.count(), 2);
    }

    /// A table that no sound StakeRegistry writes changes nothing, and the stream goes on.
    function test_unsoundTableChangesNothing() public {
        StakeTable memory table = StakeTable(2, uint64(time() + 1 days), 0, 0, new uint256[](2));
        (table.rows[0], table.rows[1]) = ((1 << 160) | 1001, (1 << 160) | 1000);
        refuseAtB(SystemPayload.encodeTable(table), "not ascending");
        table.rows[1] = (1 << 160) | 1002;
        table.u = 1;
        refuseAtB(SystemPayload.encodeTable(table), "fault model");
        refuseAtB(hex"03", "no table at all");
        table.u = 0;
        vm.prank(address(a.registry));
        a.outbox.announce(2, SystemPayload.encodeTable(table));
        relay(A);
        assertEq(epochAtB(), 2, "all else was sound");
    }

    function refuseAtB(bytes memory payload, string memory why) private {
        vm.prank(address(a.registry));
        a.outbox.announce(2, payload);
        send();
        uint256 last = sentCount(A);
        vm.expectEmit(address(b.inbox));
        emit Inbox.EntryFailed(A, uint64(last - 1), abi.encodeWithSelector(RemoteSets.UnsoundTable.selector));
        relay(A);
        assertEq(countAtB(), last, why);
        assertEq(epochAtB(), 1, why);
        assertEq(sentCount(B), 0, why);
    }

    /// Whoever submits can't make a table be lost by giving too little gas.
    function testFuzz_tooLittleGasLosesNoTable(uint256 gasGiven) public {
        gasGiven = bound(gasGiven, 100_000, 700_000);
        join(a, newcomer, 400 ether);
        endEpoch(a);
        Entry[] memory entries = entriesOf(A, 1, 1);
        Certificate memory c = certify(A, 1, ALL);
        vm.prank(SUBMITTER, SUBMITTER);
        (bool ok,) = address(b.inbox).call{gas: gasGiven}(abi.encodeCall(Inbox.deliver, (A, entries, c)));
        assertEq(epochAtB(), ok ? 2 : 1);
        assertEq(countAtB(), ok ? 1 : 0);
        (uint64 confirmations,) = b.outbox.stream(A);
        assertEq(confirmations, ok ? 1 : 0);
    }

    function test_aSourceIsAddedOnce() public {
        join(b, newcomer, 400 ether);
        endEpoch(b);
        bytes memory second = b.registry.tableUpdate(2);
        vm.expectRevert(abi.encodeWithSelector(RemoteSets.SourceExists.selector, B));
        a.inbox.addSource(B, second);
        vm.expectEmit(address(a.inbox));
        emit RemoteSets.TableTakenUp(B, 2, vm.computeCreateAddress(address(a.inbox), vm.getNonce(address(a.inbox))));
        relay(B);
        vm.expectRevert();
        a.outbox.destinations(1);
        vm.expectRevert(abi.encodeWithSelector(RemoteSets.SourceExists.selector, B));
        a.inbox.addSource(B, second);
    }

    function test_placesForChainsAreLimited() public {
        bytes memory table = b.registry.tableUpdate(1);
        for (uint64 chain = 2; chain <= 31; chain++) a.inbox.addSource(chain, table);
        vm.expectRevert(abi.encodeWithSelector(Outbox.TooManyDestinations.selector, 31));
        a.inbox.addSource(32, table);
    }

    /// Fees belong to those who validated when they were earned: who comes later takes nothing of them, and who left still
    /// gets its share.
    function test_feesBelongToTheirEpoch() public {
        a.outbox.setPrice(B, 1 gwei, 550_000);
        uint256 fee = a.outbox.quote(B, GAS, 0, 0);
        vm.deal(address(this), 2 * fee);
        a.outbox.send{value: fee}(B, address(recorder), GAS, 0, 0, "");
        settle();
        join(b, newcomer, 100 ether);
        vm.prank(owner);
        b.registry.resign(validators[0]);
        endEpoch(b);
        settle();
        a.outbox.send{value: fee}(B, address(recorder), GAS, 0, 0, "");
        settle();
        for (uint64 epoch = 1; epoch <= 2; epoch++) {
            assertEq(a.outbox.feesEarned(B, epoch), fee / 16);
            for (uint256 i = 0; i < 4; i++) a.outbox.payFees(B, epoch, i);
        }
        assertEq(validators[0].balance, fee / 16 * stakes[0] / 100 ether);
        assertEq(vm.addr(newcomer).balance, fee / 16 * 100 ether / (200 ether - stakes[0]));
        assertLt(address(a.outbox).balance - a.outbox.deliveryFeesWaiting(B), 8, "all is paid, and only once");
    }
}

/// What a new stake table costs a destination: 100 validators, whose certificate 67 sign.
contract EpochGasTest is World {
    function stakesOfAll() internal pure override returns (uint96[] memory all) {
        all = new uint96[](100);
        for (uint256 i = 0; i < all.length; i++) all[i] = 1 ether;
    }

    /// forge-config: default.isolate = true
    function test_gasOfANewTable() public {
        pass(15 days);
        for (uint256 i = 0; i < 67; i++) {
            vm.prank(validators[i]);
            a.registry.awake();
        }
        a.registry.endEpoch();
        Entry[] memory entries = entriesOf(A, 1, 1);
        Certificate memory c = certify(A, 1, (1 << 67) - 1);
        submit(A, entries, c);
        uint256 gas = vm.lastCallGas().gasTotalUsed;
        emit log_named_uint("gas of a new table of 100 validators at a destination", gas);
        assertLt(gas, 1_300_000);
        (,, uint64 epoch,) = b.inbox.stream(A);
        assertEq(epoch, 2);
    }
}
