// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Certificate, Entry, FLAG_SYSTEM} from "mallard/Types.sol";
import {Symbolic} from "./Symbolic.sol";

interface IInbox {
    function addSource(uint64 source, bytes calldata table) external;
    function deliver(uint64 source, Entry[] calldata entries, Certificate calldata certificate) external;
    function stream(uint64 source) external view returns (uint64 count, uint64 sequence, uint64 epoch, bytes32 acc);
    function attestationDigest(uint64 source, uint64 epoch, uint64 sequence, uint64 count, bytes32 acc, bytes32 header)
        external
        view
        returns (bytes32);
}

/// @title The shipped Inbox, with this contract as its Outbox
contract CertificateCheck is Symbolic {
    uint256 private constant VALIDATORS = 5;
    uint256 private constant FIRST_KEY = 1000;
    uint96 private constant FAULTY = 10;
    uint256 private constant END = START + 30 days;
    address private constant SUBMITTER = address(0xfee);

    IInbox private inbox;

    function setUp() public {
        VM.warp(START);
        inbox = IInbox(deploy("Inbox", abi.encode(this, this)));
        bytes memory table = abi.encodePacked(uint8(3), uint64(1), uint64(END), FAULTY, FAULTY);
        for (uint256 i = 0; i < VALIDATORS; i++) table = abi.encodePacked(table, uint96(1 << i), uint160(FIRST_KEY + i));
        inbox.addSource(REMOTE, table);
    }

    function outboxAt(uint64) external pure returns (address) {
        return address(0);
    }

    // solhint-disable-next-line no-empty-blocks
    function connect(uint64) external {}

    /// @notice If `deliver` succeeds, validators with the total stake less u have signed the stream's new state, in the
    /// epoch of the trusted set, and that set has not expired.
    /// @dev Bounds: one entry. Five validators with the stakes 1, 2, 4, 8 and 16, so that each subset has another sum, and
    /// u = 10. Two bytes of signer codes, 0 to 5 signatures, and any time, epoch, sequence and header. `ecrecover` is an
    /// arbitrary function that finds no key for v = 26.
    function check_anAcceptedCertificateHasAQuorum(
        uint40 time,
        uint64 epoch,
        uint64 sequence,
        bytes32 header,
        bytes2 signers,
        uint8 signatureCount,
        bytes32[2][VALIDATORS] memory signatures
    ) public {
        Certificate memory c = Certificate(epoch, sequence, header, abi.encodePacked(signers), "");
        for (uint256 i = 0; i < VALIDATORS && i < signatureCount; i++) {
            c.signatures = abi.encodePacked(c.signatures, signatures[i]);
        }
        Entry[] memory entries = new Entry[](1);
        (entries[0].index, entries[0].flags) = (1, FLAG_SYSTEM);
        VM.warp(time);
        VM.prank(SUBMITTER, SUBMITTER);
        inbox.deliver(REMOTE, entries, c);

        (uint64 count,,, bytes32 acc) = inbox.stream(REMOTE);
        bytes32 digest = inbox.attestationDigest(REMOTE, epoch, sequence, count, acc, header);
        uint256 stake = signedStake(digest, signatures, c.signatures.length / 64);
        assert(bit(stake >= 2 ** VALIDATORS - 1 - FAULTY) & bit(epoch == 1) & bit(time <= END) == 1);
    }

    /// @dev The stake of the validators whose signature is among these, whatever the signer codes say.
    function signedStake(bytes32 digest, bytes32[2][VALIDATORS] memory signatures, uint256 count)
        private
        returns (uint256 stake)
    {
        for (uint256 j = 0; j < count; j++) {
            (bytes32 r, bytes32 s) = (signatures[j][0], signatures[j][1]);
            VM.assume(ecrecover(digest, 26, r, s) == address(0));
            (uint256 even, uint256 odd) = (uint160(ecrecover(digest, 27, r, s)), uint160(ecrecover(digest, 28, r, s)));
            for (uint256 i = 0; i < VALIDATORS; i++) stake |= (bit(even == FIRST_KEY + i) | bit(odd == FIRST_KEY + i)) << i;
        }
    }
}
