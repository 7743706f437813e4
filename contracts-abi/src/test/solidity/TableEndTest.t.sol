// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Certificates} from "mallard/Certificates.sol";
import {Guarded} from "mallard/Guarded.sol";
import {RemoteSets} from "mallard/RemoteSets.sol";
import {SystemPayload} from "mallard/SystemPayload.sol";
import {Certificate, Entry, StakeTable} from "mallard/Types.sol";
import {Recorder} from "./Receivers.sol";
import {World} from "./World.sol";

/// [EPOCH-5] [EPOCH-8] Nobody believes validators whose bonds are free, and no stream ends with its stake table.
contract TableEndTest is World {
    Recorder private recorder;
    uint256 private newcomer = uint256(keccak256("newcomer"));

    /// @dev Two messages of the first epoch wait for B, then the second epoch's table, a message, the third one's, and a last
    /// message. B's Inbox got nothing for a month, under notice of a replacement.
    function setUp() public override {
        super.setUp();
        recorder = new Recorder();
        send();
        send();
        for (uint256 i = 0; i < 2; i++) {
            secretOf[vm.addr(newcomer + i)] = newcomer + i;
            join(a, newcomer + i, 100 ether * (i + 1));
            endEpoch(a);
            send();
        }
        vm.warp(b.inbox.tableEnd(A) - 1 days);
        b.outbox.announceReplacement(A);
        pass(1 days + 1);
        collect();
    }

    function noticeSeconds() internal pure override returns (uint64) {
        return 1 hours;
    }

    function send() private {
        a.outbox.send(B, address(recorder), GAS, 0, 0, "");
    }

    function epochAtB() private view returns (uint64 epoch) {
        (,, epoch,) = b.inbox.stream(A);
    }

    /// Those who validated a month ago may have their bonds back: what they sign is nothing, were it true.
    function test_tableThatEndedCertifiesNothing() public {
        Entry[] memory entries = entriesOf(A, 1, 1);
        Certificate memory c = certify(A, 1, ALL);
        uint256 end = b.inbox.tableEnd(A);
        uint256 late = vm.snapshotState();
        vm.warp(end);
        submit(A, entries, c);
        vm.revertToState(late);
        vm.expectRevert(abi.encodeWithSelector(Certificates.TableEnded.selector, end));
        submit(A, entries, c);
    }

    /// A set is replaced only after the notice, and only by one of a later epoch.
    function test_onlyALaterTableIsNamedAndAfterTheNotice() public {
        bytes memory table = a.registry.tableUpdate(3);
        bytes memory same = a.registry.tableUpdate(1);
        vm.prank(guardian);
        vm.expectRevert(abi.encodeWithSelector(Guarded.OnlyAdmin.selector, guardian));
        b.inbox.renewTable(A, table);
        vm.expectRevert(abi.encodeWithSelector(RemoteSets.UnknownSource.selector, 7));
        b.inbox.renewTable(7, table);
        vm.expectPartialRevert(Certificates.TableEnded.selector);
        b.inbox.renewTable(A, same);
        vm.getRecordedLogs(); // Forge has recorded the logs of the reverted call
        b.outbox.withdrawReplacement(A);
        b.outbox.announceReplacement(A);
        pass(1 hours - 1);
        vm.expectRevert(abi.encodeWithSignature("NoticeRuns(uint256)", time() + 1));
        b.inbox.renewTable(A, table);
        pass(1);
        b.inbox.renewTable(A, table);
        assertEq(epochAtB(), 3);
        relay(B);
        assertEq(a.outbox.confirmedEpoch(B), 3);
        outwaitNotice(A);
        vm.expectRevert(RemoteSets.UnsoundTable.selector);
        b.inbox.renewTable(A, table);
    }

    /// The present validators certify all that waited, in as many deliveries as it takes. Stake tables in between are passed over.
    function test_whatWaitedArrives() public {
        b.inbox.renewTable(A, a.registry.tableUpdate(3));
        epochs[A] = 3;
        submit(A, entriesOf(A, 1, 1), certify(A, 1, ALL));
        submit(A, entriesOf(A, 2, 4), certify(A, 4, ALL));
        assertEq(recorder.count(), 3);
        submit(A, entriesOf(A, 5, 6), certify(A, 6, ALL));
        assertEq(recorder.count(), 4);
        assertEq(epochAtB(), 3);
        settle();
        assertEq(a.outbox.confirmedEpoch(B), 3);
    }

    /// Nobody else does, were it as true.
    function test_formerValidatorsStayUnbelieved() public {
        Certificate memory former = certify(A, 1, ALL);
        b.inbox.renewTable(A, a.registry.tableUpdate(3));
        Entry[] memory entries = entriesOf(A, 1, 1);
        vm.expectRevert(abi.encodeWithSelector(Certificates.WrongEpoch.selector, 3, 1));
        submit(A, entries, former);
    }

    /// A later epoch begins as any other one.
    function test_epochsFollowAfterwards() public {
        b.inbox.renewTable(A, a.registry.tableUpdate(3));
        epochs[A] = 3;
        endEpoch(a);
        settle();
        assertEq(epochAtB(), 4);
        assertEq(recorder.count(), 4);
    }
}
