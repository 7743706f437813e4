// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Certificates} from "mallard/Certificates.sol";
import {EcdsaCertificates} from "mallard/EcdsaCertificates.sol";
import {Inbox} from "mallard/Inbox.sol";
import {RemoteSets} from "mallard/RemoteSets.sol";
import {SystemPayload} from "mallard/SystemPayload.sol";
import {Certificate, Entry, StakeTable} from "mallard/Types.sol";
import {Tables} from "mallard/testing/CertificateHarnesses.sol";
import {Recorder} from "./Receivers.sol";
import {World} from "./World.sol";

/// [CERT-1] [CERT-2] [DLV-3] Nothing but a certificate by enough stake of the right validators moves anything.
contract CertificateTest is World {
    uint256 private constant ORDER = 0xFFFFFFFFFFFFFFFFFFFFFFFFFFFFFFFEBAAEDCE6AF48A03BBFD25E8CD0364141;

    Recorder private recorder;
    Tables private tables;

    function setUp() public override {
        super.setUp();
        tables = Tables(deployShipped("Tables", ""));
        recorder = new Recorder();
        a.outbox.send(B, address(recorder), GAS, 0, 0, "hello");
    }

    function one() private returns (Entry[] memory) {
        return entriesOf(A, 1, 1);
    }

    function refused(Entry[] memory entries, Certificate memory c, bytes memory reason) private {
        vm.expectRevert(reason);
        submit(A, entries, c);
        (uint64 count,,,) = b.inbox.stream(A);
        assertEq(count, 0);
        assertEq(recorder.count(), 0);
    }

    /// The digest is EIP-712, so that wallets and hardware can show it: recomputed here from its words.
    function test_digestIsTypedData() public {
        bytes32 named = keccak256(
            abi.encode(
                keccak256("EIP712Domain(string name,string version,uint256 chainId,address verifyingContract,bytes32 salt)"),
                keccak256("Mallard"),
                keccak256("2"),
                uint256(B),
                address(b.inbox),
                address(a.outbox)
            )
        );
        assertDigest(A, named);
        // A source that `open` has not named keeps the digests of version 1.
        b.inbox.addSource(7, a.registry.tableUpdate(EPOCH));
        bytes32 domain = keccak256(
            abi.encode(
                keccak256("EIP712Domain(string name,string version,uint256 chainId,address verifyingContract)"),
                keccak256("Mallard"),
                keccak256("1"),
                uint256(B),
                address(b.inbox)
            )
        );
        assertDigest(7, domain);
    }

    function assertDigest(uint64 source, bytes32 domain) private view {
        bytes32 attestation = keccak256(
            abi.encode(
                keccak256(
                    "Attestation(uint64 source,uint64 destination,uint64 epoch,uint64 sequence,uint64 count,bytes32 acc,bytes32 header)"
                ),
                source, B, uint64(2), uint64(3), uint64(4), bytes32(uint256(5)), bytes32(uint256(6))
            )
        );
        assertEq(
            b.inbox.attestationDigest(source, 2, 3, 4, bytes32(uint256(5)), bytes32(uint256(6))),
            keccak256(abi.encodePacked(hex"1901", domain, attestation))
        );
    }

    /// [CERT-2] Exactly the sets that hold total − u stake certify: 40+30, 40+20+10, and what contains them.
    function testFuzz_everySetOfSignersCountsItsStake(uint256 mask) public {
        mask = bound(mask, 0, 15);
        Entry[] memory entries = one();
        Certificate memory c = certify(A, 1, mask);
        uint256 stake;
        for (uint256 i = 0; i < 4; i++) if (mask & (1 << i) != 0) stake += stakes[i];
        if (stake >= 100 ether - faulty) {
            submit(A, entries, c);
            assertEq(recorder.count(), 1);
        } else {
            refused(entries, c, abi.encodeWithSelector(Certificates.NotEnoughStake.selector, stake, 100 ether - faulty));
        }
    }

    /// The other s that signs the same, with the other parity, is refused: a signature has one form.
    function test_malleableSignatureIsRefused() public {
        Entry[] memory entries = one();
        Certificate memory c = certify(A, 1, ALL);
        bytes32 digest = b.inbox.attestationDigest(A, EPOCH, c.sequence, 1, accOf(A, 1), c.header);
        for (uint256 i = 0; i < 4; i++) {
            (uint8 v, bytes32 r, bytes32 s) = vm.sign(keys[i], digest);
            bytes32 other = bytes32(ORDER - uint256(s));
            assertEq(ecrecover(digest, v ^ 7, r, other), validators[i], "27 and 28 change places");
            Certificate memory forged = abi.decode(abi.encode(c), (Certificate));
            setCode(forged.signers, i, (v ^ 7) - 25);
            bytes memory signatures = forged.signatures;
            assembly {
                mstore(add(signatures, add(64, mul(64, i))), other)
            }
            refused(entries, forged, abi.encodeWithSelector(EcdsaCertificates.WrongSigner.selector));
        }
        b.inbox.checkCertificate(A, digest, c);
    }

    /// The highest s that is taken, and one more, which recovers to the right key and is refused for its form alone.
    function test_highSIsRefusedThoughItRecovers() public {
        uint256 half = 0x7FFFFFFFFFFFFFFFFFFFFFFFFFFFFFFF5D576E7357A4501DDFE92F46681B20A0;
        bytes32 digest = keccak256("anything");
        bytes32 r = bytes32(uint256(0x79BE667EF9DCBBAC55A06295CE870B07029BFCDB2DCE28D959F2815B16F81798));
        address signer = ecrecover(digest, 27, r, bytes32(half + 1));
        assertTrue(signer != address(0));
        address table = tableOfOne(signer);
        vm.expectRevert(EcdsaCertificates.WrongSigner.selector);
        tables.verify(table, digest, hex"80", abi.encodePacked(r, half + 1));
        tables.verify(tableOfOne(ecrecover(digest, 27, r, bytes32(half))), digest, hex"80", abi.encodePacked(r, half));
    }

    function tableOfOne(address signer) private returns (address) {
        address[] memory table = new address[](1);
        table[0] = signer;
        uint96[] memory stake = new uint96[](1);
        stake[0] = 1;
        return etchTable(1, 1, table, stake);
    }

    /// What the precompile has no answer for is nobody's signature: not the one's before, and not that of the key "27".
    function testFuzz_whatIsNoSignatureIsRefused(uint256 r, uint256 s, uint256 which) public {
        bytes32 digest = keccak256("anything");
        which = bound(which, 0, 2);
        if (which == 0) r = 0;
        if (which == 1) s = 0;
        if (which == 2) r = bound(r, ORDER, type(uint256).max);
        bytes memory good = abi.encodePacked(sigOf(keys[0], digest));
        (address[] memory table, uint96[] memory stake) = tableOf(2);
        (table[0], table[1]) = (validators[0], validators[1]);
        address stored = etchTable(1, 1, table, stake);
        bytes memory signers = new bytes(1);
        setCode(signers, 0, codeOf(keys[0], digest));
        tables.verify(stored, digest, signers, good);
        for (uint8 code = 1; code < 4; code++) {
            setCode(signers, 1, code);
            vm.expectRevert(EcdsaCertificates.WrongSigner.selector);
            tables.verify(stored, digest, signers, abi.encodePacked(good, r, s));
        }
    }

    function sigOf(uint256 key, bytes32 digest) private pure returns (bytes memory) {
        (, bytes32 r, bytes32 s) = vm.sign(key, digest);
        return abi.encodePacked(r, s);
    }

    function codeOf(uint256 key, bytes32 digest) private pure returns (uint8) {
        (uint8 v,,) = vm.sign(key, digest);
        return v - 25;
    }

    /// Whatever the validators' codes are changed to, they fit the signatures no more.
    function testFuzz_anyChangedCodeIsRefused(uint8 change) public {
        change = uint8(bound(change, 1, 255));
        Entry[] memory entries = one();
        Certificate memory c = certify(A, 1, 5);
        c.signers[0] = bytes1(uint8(c.signers[0]) ^ change);
        vm.expectRevert();
        submit(A, entries, c);
    }

    /// [CERT-2] Signers are found wherever they are in a table that takes several words of codes.
    function testFuzz_signersAreFoundInALargeTable(uint256 seed, uint256 first) public {
        uint256 n = 270;
        bytes32 digest = keccak256(abi.encode(seed));
        (address[] memory table, uint96[] memory stake) = tableOf(n);
        uint256[4] memory places = [first % 126, 126 + first % 2, 128, 255 + first % 15];
        bytes memory signers = new bytes((n + 3) / 4);
        bytes memory signatures;
        uint96 needed;
        uint256[] memory four = sortedKeys(4);
        for (uint256 i = 0; i < 4; i++) {
            uint256 key = four[i];
            table[places[i]] = vm.addr(key);
            for (uint256 j = places[i] + 1; j < n; j++) table[j] = address(uint160(table[j - 1]) + 1);
            stake[places[i]] = uint96(uint256(keccak256(abi.encode(key))) % 1e24) + 1;
            needed += stake[places[i]];
            setCode(signers, places[i], codeOf(key, digest));
            signatures = abi.encodePacked(signatures, sigOf(key, digest));
        }
        tables.verify(etchTable(1, needed, table, stake), digest, signers, signatures);
        address more = etchTable(1, needed + 1, table, stake);
        vm.expectRevert(abi.encodeWithSelector(Certificates.NotEnoughStake.selector, needed, needed + 1));
        tables.verify(more, digest, signers, signatures);
    }

    /// What lies in call data behind the validators' codes is none of them.
    function test_codesEndWhereTheyEnd() public {
        collect();
        Certificate memory c = certify(A, 1, ALL);
        bytes32 digest = b.inbox.attestationDigest(A, EPOCH, c.sequence, 1, accOf(A, 1), c.header);
        bytes memory call = abi.encodeCall(RemoteSets.checkCertificate, (A, digest, c));
        // Selector, three words of arguments, five of the certificate, the codes' length, one byte of them.
        uint256 padding = 4 + 32 * 9 + 1;
        for (uint256 i = 0; i < 31; i++) {
            assertEq(call[padding + i], 0);
            call[padding + i] = 0xff;
        }
        (bool ok,) = address(b.inbox).call(call);
        assertTrue(ok);
    }

    /// Whatever one byte of a certificate is changed to, it is refused.
    function testFuzz_anyFlippedBitOfASignatureIsRefused(uint256 place, uint8 change) public {
        change = uint8(bound(change, 1, 255));
        Entry[] memory entries = one();
        Certificate memory c = certify(A, 1, ALL);
        place = bound(place, 0, c.signatures.length - 1);
        c.signatures[place] = c.signatures[place] ^ bytes1(change);
        refused(entries, c, abi.encodeWithSelector(EcdsaCertificates.WrongSigner.selector));
    }

    function test_repeatedSignatureIsRefused() public {
        Entry[] memory entries = one();
        Certificate memory c = certify(A, 1, 1);
        c.signatures = abi.encodePacked(c.signatures, c.signatures);
        refused(entries, c, abi.encodeWithSelector(EcdsaCertificates.WrongSignatureCount.selector, 128, 64));
        setCode(c.signers, 1, uint8(c.signers[0]) >> 6);
        refused(entries, c, abi.encodeWithSelector(EcdsaCertificates.WrongSigner.selector));
    }

    function test_unsortedSignaturesAreRefused() public {
        Entry[] memory entries = one();
        bytes32 digest = b.inbox.attestationDigest(A, EPOCH, 1, 1, accOf(A, 1), bytes32(0));
        Certificate memory c = Certificate(EPOCH, 1, bytes32(0), new bytes(1), "");
        c.signatures = abi.encodePacked(sigOf(keys[1], digest), sigOf(keys[0], digest));
        setCode(c.signers, 0, codeOf(keys[1], digest));
        setCode(c.signers, 1, codeOf(keys[0], digest));
        refused(entries, c, abi.encodeWithSelector(EcdsaCertificates.WrongSigner.selector));
    }

    function testFuzz_strangersAreRefused(uint256 stranger) public {
        stranger = bound(stranger, 1, ORDER - 1);
        vm.assume(stranger != keys[0]);
        Entry[] memory entries = one();
        bytes32 digest = b.inbox.attestationDigest(A, EPOCH, 1, 1, accOf(A, 1), bytes32(0));
        Certificate memory c = Certificate(EPOCH, 1, bytes32(0), new bytes(1), "");
        c.signatures = abi.encodePacked(sigOf(stranger, digest), sigOf(keys[1], digest));
        setCode(c.signers, 0, codeOf(stranger, digest));
        setCode(c.signers, 1, codeOf(keys[1], digest));
        refused(entries, c, abi.encodeWithSelector(EcdsaCertificates.WrongSigner.selector));
    }

    /// Two wrong signers whose errors add up to nothing are two wrong signers.
    function test_errorsDoNotCancelOut() public {
        bytes32 digest = keccak256("anything");
        (address[] memory table, uint96[] memory stake) = tableOf(2);
        (table[0], table[1]) = (address(uint160(validators[0]) + 1), address(uint160(validators[1]) - 1));
        address stored = etchTable(1, 1, table, stake);
        bytes memory signers = new bytes(1);
        setCode(signers, 0, codeOf(keys[0], digest));
        setCode(signers, 1, codeOf(keys[1], digest));
        vm.expectRevert(EcdsaCertificates.WrongSigner.selector);
        tables.verify(stored, digest, signers, abi.encodePacked(sigOf(keys[0], digest), sigOf(keys[1], digest)));
    }

    function test_signersBeyondTheTableAreRefused() public {
        Entry[] memory entries = one();
        Certificate memory c = certify(A, 1, ALL);
        c.signers = abi.encodePacked(c.signers, hex"00");
        refused(entries, c, abi.encodeWithSelector(EcdsaCertificates.SignersBeyondTable.selector, 2, 4));
        // Within the last byte there are no rows but zeros, which no signature and no answer of none equals.
        bytes32 digest = keccak256("anything");
        address stored = tableOfOne(validators[0]);
        bytes memory signers = new bytes(1);
        setCode(signers, 0, codeOf(keys[0], digest));
        bytes memory good = sigOf(keys[0], digest);
        tables.verify(stored, digest, signers, good);
        setCode(signers, 3, codeOf(keys[1], digest));
        vm.expectRevert(EcdsaCertificates.WrongSigner.selector);
        tables.verify(stored, digest, signers, abi.encodePacked(good, sigOf(keys[1], digest)));
        vm.expectRevert(EcdsaCertificates.WrongSigner.selector);
        tables.verify(stored, digest, signers, abi.encodePacked(good, new bytes(64)));
    }

    function testFuzz_wrongNumberOfSignatureBytesIsRefused(uint256 length) public {
        length = bound(length, 0, 400);
        vm.assume(length != 256);
        Entry[] memory entries = one();
        Certificate memory c = certify(A, 1, ALL);
        bytes memory cut = new bytes(length);
        for (uint256 i = 0; i < length && i < 256; i++) cut[i] = c.signatures[i];
        c.signatures = cut;
        refused(entries, c, abi.encodeWithSelector(EcdsaCertificates.WrongSignatureCount.selector, length, 256));
    }

    function test_wrongEpochIsRefused() public {
        Entry[] memory entries = one();
        Certificate memory c = certify(A, 1, ALL);
        c.epoch = 2;
        refused(entries, c, abi.encodeWithSelector(Certificates.WrongEpoch.selector, 1, 2));
    }

    /// What was signed for another chain, Inbox or stream is signed for nothing here.
    function test_certificateForAnotherInboxIsRefused() public {
        Entry[] memory entries = one();
        bytes32[4] memory digests;
        vm.chainId(B);
        Inbox twin = deployInbox(b.outbox);
        digests[0] = twin.attestationDigest(A, EPOCH, 1, 1, accOf(A, 1), bytes32(0));
        digests[1] = a.inbox.attestationDigest(A, EPOCH, 1, 1, accOf(A, 1), bytes32(0));
        digests[2] = b.inbox.attestationDigest(7, EPOCH, 1, 1, accOf(A, 1), bytes32(0));
        digests[3] = b.inbox.attestationDigest(A, EPOCH, 1, 2, accOf(A, 1), bytes32(0));
        for (uint256 i = 0; i < 4; i++) {
            Certificate memory c = Certificate(EPOCH, 1, bytes32(0), "", "");
            (c.signers, c.signatures) = sign(digests[i], ALL);
            refused(entries, c, abi.encodeWithSelector(EcdsaCertificates.WrongSigner.selector));
        }
    }

    /// Bundle numbers and boundaries are signed too.
    function test_forgedSequenceOrHeaderIsRefused() public {
        Entry[] memory entries = one();
        Certificate memory c = certify(A, 1, ALL);
        c.sequence++;
        refused(entries, c, abi.encodeWithSelector(EcdsaCertificates.WrongSigner.selector));
        c.sequence--;
        c.header = ~c.header;
        refused(entries, c, abi.encodeWithSelector(EcdsaCertificates.WrongSigner.selector));
    }

    /// [OUT-1] Whatever field of an entry is changed, its certificate does not cover it.
    function testFuzz_anyChangedFieldIsRefused(uint256 field, uint256 change) public {
        Entry[] memory entries = one();
        Certificate memory c = certify(A, 1, ALL);
        Entry memory e = entries[0];
        field = bound(field, 0, 6);
        if (field == 0) e.sender = address(uint160(e.sender) ^ uint160(bound(change, 1, type(uint160).max)));
        if (field == 1) e.recipient = address(uint160(e.recipient) ^ uint160(bound(change, 1, type(uint160).max)));
        if (field == 2) e.gasLimit ^= uint32(bound(change, 1, type(uint32).max));
        if (field == 3) e.flags ^= uint8(bound(change, 1, type(uint8).max));
        if (field == 4) e.deadline ^= uint64(bound(change, 1, type(uint64).max));
        if (field == 5) e.fee ^= uint96(bound(change, 1, type(uint96).max));
        if (field == 6) e.payload = abi.encode(change);
        refused(entries, c, abi.encodeWithSelector(EcdsaCertificates.WrongSigner.selector));
    }

    function test_unknownSourceIsRefused() public {
        Entry[] memory entries = one();
        Certificate memory c = certify(A, 1, ALL);
        vm.expectRevert(abi.encodeWithSelector(RemoteSets.UnknownSource.selector, 7));
        submit(7, entries, c);
    }

    // --- tables ---

    function testFuzz_tablesAreReadBackAsStored(uint256 n, uint64 epoch, uint256 seed) public {
        n = bound(n, 1, 60);
        uint256[] memory rows = new uint256[](n);
        uint256 total;
        for (uint256 i = 0; i < n; i++) {
            uint256 stake = 1 + (uint256(keccak256(abi.encode(i, seed))) >> 166);
            rows[i] = (stake << 160) | ((i + 1) << 150) | (uint256(keccak256(abi.encode(seed, i))) >> 106);
            total += stake;
        }
        uint96 u = uint96((total - 1) / 3);
        StakeTable memory table = StakeTable(uint64(bound(epoch, 1, type(uint64).max)), uint64(seed), u, u / 2, rows);
        assertEq(abi.encode(tables.read(tables.store(table))), abi.encode(table));
    }

    /// What a StakeRegistry writes is what an Inbox reads, and where the payload is cut, it is no table.
    function testFuzz_tablesCrossAsTheyAre(uint256 cut) public view {
        StakeTable memory table = soundTable(5);
        bytes memory payload = SystemPayload.encodeTable(table);
        assertEq(payload.length, 41 + 32 * 5);
        assertEq(abi.encode(this.decode(payload)), abi.encode(table));
        cut = bound(cut, 0, payload.length - 1);
        assembly {
            mstore(payload, cut)
        }
        assertEq(this.decode(payload).rows.length, cut > 41 && cut % 32 == 9 ? cut / 32 - 1 : 0);
    }

    function decode(bytes calldata payload) external pure returns (StakeTable memory) {
        return SystemPayload.decodeTable(payload);
    }

    /// The largest table fits a contract, and its source a transaction (EIP-7825).
    function test_largestTableFitsATransaction() public {
        StakeTable memory table = soundTable(700);
        for (uint256 i = 0; i < 700; i++) {
            table.rows[i] = (uint256(type(uint96).max / 1000) << 160) | ((i + 1) << 150) | type(uint144).max;
        }
        bytes memory call = abi.encodeCall(RemoteSets.addSource, (7, SystemPayload.encodeTable(table)));
        uint256 before = gasleft();
        (bool ok,) = address(b.inbox).call(call);
        uint256 gas = before - gasleft() + 21_000 + 16 * call.length;
        assertTrue(ok);
        emit log_named_uint("gas of addSource with 700 validators", gas);
        assertLt(gas, 1 << 24);
    }

    /// Too little gas says nothing of a table: it is stored, or all reverts, and whoever submitted it tries again.
    function testFuzz_tooLittleGasIsNoVerdict(uint256 gas) public {
        gas = bound(gas, 100_000, 6_000_000);
        try tables.store{gas: gas}(soundTable(700)) returns (address stored) {
            assertTrue(stored != address(0));
        } catch {}
    }

    function soundTable(uint256 n) private pure returns (StakeTable memory table) {
        table = StakeTable(1, type(uint64).max, 0, 0, new uint256[](n));
        for (uint256 i = 0; i < n; i++) table.rows[i] = (1 << 160) | (i + 1000);
        if (n != 0) (table.u, table.r) = (uint96((n - 1) / 3), uint96((n - 1) / 3));
    }

    function test_badTablesAreRefused() public {
        refuse(soundTable(701));
        refuse(soundTable(0));
        StakeTable memory table = soundTable(4);
        table.epoch = 0;
        refuse(table);
        table = soundTable(5);
        // Neither twice nor in another order: a table has one.
        for (uint256 key = 1003; key > 1001; key--) {
            table.rows[4] = (1 << 160) | key;
            refuse(table);
        }
        table.rows[4] = (1 << 160) | 1004;
        // What stands where an answer should be, were there none, can be nobody's key.
        for (uint256 key = 0; key <= 28; key++) {
            table.rows[0] = (1 << 160) | key;
            refuse(table);
        }
        table.rows[0] = (1 << 160) | 29;
        accept(table);
        table.rows[0] = (uint256(type(uint96).max) << 160) | 29;
        refuse(table);
        table.rows[0] = (uint256(type(uint96).max - 4) << 160) | 29;
        accept(table);
    }

    /// Of a total of 4, 1 may fail and lie at the most, and nobody lies who does not fail.
    function test_unsoundFaultModelsAreRefused() public {
        StakeTable memory table = soundTable(4);
        accept(table);
        (table.u, table.r) = (2, 0);
        refuse(table);
        (table.u, table.r) = (1, 2);
        refuse(table);
        (table.u, table.r) = (0, 1);
        refuse(table);
        (table.u, table.r) = (type(uint96).max, type(uint96).max);
        refuse(table);
        (table.u, table.r) = (1, 0);
        accept(table);
    }

    function refuse(StakeTable memory table) private {
        assertEq(tables.store(table), address(0));
    }

    function accept(StakeTable memory table) private {
        assertTrue(tables.store(table) != address(0));
    }

    function tableOf(uint256 n) private pure returns (address[] memory table, uint96[] memory stake) {
        table = new address[](n);
        stake = new uint96[](n);
        for (uint256 i = 0; i < n; i++) (table[i], stake[i]) = (address(uint160(i + 1000)), 1);
    }
}
