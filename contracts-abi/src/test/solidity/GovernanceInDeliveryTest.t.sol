// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Council} from "mallard/Council.sol";
import {Guarded} from "mallard/Guarded.sol";
import {Replacements} from "mallard/Replacements.sol";
import {Entry} from "mallard/Types.sol";
import {HostileWorld} from "./HostileWorld.sol";

/// @dev Makes the call that a message names: twenty bytes of address, then the data. As an administrator it stands for any
/// timelock whose decisions every account may execute.
contract Forwarder {
    bytes4 public refusal;

    function onMessageDelivered(uint64, uint64, address, bytes calldata payload) external {
        (, bytes memory answer) = address(bytes20(payload)).call(payload[20:]);
        refusal = bytes4(answer);
    }
}

/// [EPOCH-9] Forgers must not choose what follows their own replacement.
contract GovernanceInDeliveryTest is HostileWorld {
    Forwarder private forwarder;
    bytes private reanchor;

    function setUp() public override {
        super.setUp();
        forwarder = new Forwarder();
        a.outbox.announceReplacement(B);
        live();
        live();
        (uint64 count, uint64 sequence,,) = a.inbox.stream(B);
        reanchor = abi.encodeCall(Replacements.reanchor, (B, b.registry.tableUpdate(b.registry.epoch()), count, sequence));
    }

    function forgeCall(address target, bytes memory data) private {
        forge(B, Entry(0, thief, address(forwarder), 1_000_000, 0, 0, 0, abi.encodePacked(target, data)));
    }

    function decide(bytes memory data) private returns (Council council) {
        council = Council(deployShipped("Council", abi.encode(a.registry)));
        a.inbox.setAdmin(address(council));
        vm.prank(validators[0]);
        council.propose(address(a.inbox), data);
        vm.prank(validators[1]);
        council.approve(1, true);
        pass(1 days);
    }

    function test_theCouncilDoesNotExecuteInsideADelivery() public {
        Council council = decide(reanchor);
        forgeCall(address(council), abi.encodeCall(Council.make, (1)));
        assertFalse(council.proposal(1).isMade);
        assertEq(forwarder.refusal(), Council.InsideDelivery.selector);
        council.make(1);
    }

    function test_norDoesItExecuteAnyOtherProposalThere() public {
        Council council = decide(abi.encodeCall(Guarded.setGuardian, (bob)));
        forgeCall(address(council), abi.encodeCall(Council.make, (1)));
        assertEq(a.inbox.guardian(), guardian);
    }

    function test_noAdministratorReplacesASetInsideADelivery() public {
        a.inbox.setAdmin(address(forwarder));
        forgeCall(address(a.inbox), reanchor);
        assertEq(forwarder.refusal(), Replacements.InsideDelivery.selector);
        forwarder.onMessageDelivered(0, 0, thief, abi.encodePacked(a.inbox, reanchor));
        (bool isUnwinding,,,,) = a.inbox.recoveryOf(B);
        assertTrue(isUnwinding);
    }
}
