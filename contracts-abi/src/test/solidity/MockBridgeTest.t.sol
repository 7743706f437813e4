// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {MockBridgeExample} from "examples/MockBridge.t.sol";
import {FAILED} from "mallard/app/IMessageReceiver.sol";
import {FLAG_ANSWER, FLAG_KEEP, IOutbox} from "mallard/app/IOutbox.sol";
import {MockBridge} from "mallard/app/testing/MockBridge.sol";
import {MockChain} from "mallard/app/testing/MockChain.sol";
import {World} from "./World.sol";

/// @dev Runs the example that the package ships.
// solhint-disable-next-line no-empty-blocks
contract ShippedExampleTest is MockBridgeExample {}

/// @dev Does what the first byte of a message or query says, and keeps a hash of what it is told.
contract Probe {
    bytes32 public told;
    bool private isBroken;

    function setBroken(bool isBroken_) external {
        isBroken = isBroken_;
    }

    function post(IOutbox outbox, uint64 chain, address to, uint8 flags, bytes calldata payload) external payable {
        // solhint-disable-next-line check-send-result
        outbox.send{value: msg.value}(chain, to, 100_000, flags, uint64(block.timestamp + 10), payload);
    }

    function onMessageDelivered(uint64 source, uint64, address, bytes calldata payload) external {
        require(!isBroken, "broken");
        told = keccak256(abi.encode(told, source, payload, msg.data.length));
        act(uint8(payload[0]));
    }

    function onReceipt(uint64 chain, uint64, uint8 outcome, bytes calldata answer, bytes calldata payload) external {
        require(!isBroken, "broken");
        told = keccak256(abi.encode(told, chain, outcome, answer, payload, msg.data.length));
    }

    // solhint-disable-next-line payable-fallback
    fallback() external {
        act(uint8(msg.data[0]));
    }

    function act(uint8 what) private pure {
        assembly {
            switch what
            case 0 { return(0x1000, 5) }
            case 1 { return(0x1000, 2000) }
            case 2 { revert(0x1000, 300) }
            default { invalid() }
        }
    }
}

contract MockBridgeTest is World {
    MockBridge private mock;
    MockChain private mockA;
    MockChain private mockB;

    function bindsBridges() internal pure override returns (bool) {
        return false;
    }

    function setUp() public override {
        super.setUp();
        a.outbox.setPrice(B, 1 gwei, 550_000);
        mock = new MockBridge(A, B, 1 gwei);
        (mockA, mockB) = (mock.outbox(A), mock.outbox(B));
    }

    /// Each flag meets a short answer, a long one, a revert, the end of its gas, a missing recipient and its deadline.
    function test_applicationsSeeTheSameAsOnTheBridge() public {
        uint8[6] memory flags = [0, 1, 2, 4, 8, 16];
        Probe[4] memory probes = [new Probe(), new Probe(), new Probe(), new Probe()];
        for (uint256 i = 0; i < 36; i++) {
            (uint8 flag, uint8 what) = (flags[i / 6], uint8(i % 6));
            uint256 fee = a.outbox.quote(B, 100_000, flag, 1);
            assertEq(mockA.quote(B, 100_000, flag, 1), fee);
            bytes memory payload = abi.encodePacked(what);
            probes[0].post{value: fee}(a.outbox, B, what == 4 ? owner : address(probes[1]), flag, payload);
            probes[2].post{value: fee}(mockA, B, what == 4 ? owner : address(probes[3]), flag, payload);
            if (what == 5) pass(11);
            settle();
            mock.relay();
            assertEq(probes[2].told(), probes[0].told(), "the sender");
            assertEq(probes[3].told(), probes[1].told(), "the recipient");
        }
        assertNotEq(probes[0].told(), 0);
        assertNotEq(probes[1].told(), 0);
    }

    function test_aKeptMessageAndAKeptAnswerRunOnceMore() public {
        Probe probe = new Probe();
        probe.setBroken(true);
        probe.post{value: mockA.quote(B, 100_000, FLAG_KEEP, 1)}(mockA, B, address(probe), FLAG_KEEP, hex"00");
        probe.post{value: mockA.quote(B, 100_000, FLAG_ANSWER, 1)}(mockA, B, address(probe), FLAG_ANSWER, hex"00");
        mockB.setPaused(true);
        mock.relay();
        assertEq(mockB.deliveredCount(), 0);
        mockB.setPaused(false);
        mock.relay();
        (uint8 outcome,) = mockB.outcomeOf(1);
        assertEq(outcome, FAILED);
        vm.expectRevert("broken");
        mockB.retry(1);
        probe.setBroken(false);
        mockB.retry(1);
        bytes32 told = probe.told();
        assertNotEq(told, 0);
        mockA.retryAnswer(2);
        assertNotEq(probe.told(), told);
        vm.expectPartialRevert(MockChain.NotKept.selector);
        mockB.retry(1);
        vm.expectPartialRevert(MockChain.NotKept.selector);
        mockA.retryAnswer(2);
    }
}
