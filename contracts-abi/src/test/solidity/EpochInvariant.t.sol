// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Epochs} from "mallard/Epochs.sol";
import {Evidence} from "mallard/Evidence.sol";
import {StakeLimits} from "mallard/StakeLimits.sol";
import {StakeRegistry} from "mallard/StakeRegistry.sol";
import {Certificate, Entry} from "mallard/Types.sol";
import {Campaign} from "./Campaign.sol";
import {TokenWorld} from "./TokenWorld.sol";

/// Validators of both chains join, grow, leave, change their keys, sleep and end epochs, in whatever order, while tokens
/// cross. No coin or token is made or lost, former validators certify nothing, no bond is free that answers for a key which
/// the other chain believes, and the streams go on with as few as Δ − u of the present table. Some lie, and lose their
/// bonds; whoever is accused of what is true loses nothing.
contract EpochInvariant is Campaign, TokenWorld {
    uint256 private constant KEYS = 9;
    uint256 private constant SUPPLY = 1000 ether;

    // Of which the first epochs have four.
    uint256[] private pool;
    /// @dev What is left of the bonds of liars.
    mapping(StakeRegistry => uint256) private locked;

    function setUp() public override {
        super.setUp();
        pool = sortedKeys(KEYS);
        for (uint256 i = 0; i < KEYS; i++) cacheAddress(pool[i]);
        addAction(this.enter.selector, 1);
        addAction(this.quit.selector, 1);
        addAction(this.replace.selector, 1);
        addAction(this.takeBack.selector, 1);
        addAction(this.end.selector, 2);
        addAction(this.sendSome.selector, 1);
        addAction(this.carry.selector, 1);
        addAction(this.cheat.selector, 3);
        addAction(this.accuse.selector, 2);
    }

    function required() internal pure override returns (string memory) {
        return "join,add stake,resign,replace a key,withdraw,end an epoch,epoch refused,send,deliver,"
            "certificate of another epoch refused,slash,true statement reported,expired set replaced";
    }

    function side(bool atA) private view returns (Side storage) {
        return atA ? a : b;
    }

    function isListed(StakeRegistry registry, address key) private view returns (bool) {
        (address next,) = registry.links(key);
        return next != address(0);
    }

    /// Registers, adds to its bond, or comes back.
    function enter(bool atA, uint256 who, uint256 stake) external action {
        Side storage here = side(atA);
        uint256 key = pool[who % KEYS];
        stake = bound(stake, 1, 100 ether);
        if (here.registry.ownerOf(addressOf(key)) == address(0)) {
            join(here, key, stake);
            record("join");
        } else {
            (, uint96 bonded) = here.registry.links(addressOf(key));
            if (bonded == 0) return;
            hoax(owner, owner.balance + stake);
            here.registry.addStake{value: stake}(addressOf(key));
            record("add stake");
        }
    }

    function quit(bool atA, uint256 who) external action {
        StakeRegistry registry = side(atA).registry;
        address key = addressOf(pool[who % KEYS]);
        if (!isListed(registry, key)) return;
        vm.prank(owner);
        registry.resign(key);
        record("resign");
    }

    function replace(bool atA, uint256 who, uint256 by) external action {
        StakeRegistry registry = side(atA).registry;
        address oldKey = addressOf(pool[who % KEYS]);
        uint256 key = pool[by % KEYS];
        if (!isListed(registry, oldKey) || registry.ownerOf(addressOf(key)) != address(0)) return;
        bytes memory proof = proofOf(registry, owner, key);
        vm.prank(addressOf(key));
        registry.awake();
        vm.prank(owner);
        registry.replaceKey(oldKey, addressOf(key), proof);
        record("replace a key");
    }

    /// Pays back all bonds that are free: none answers for a key that the other chain believes.
    function takeBack(bool atA, uint256 wait) external action {
        if (wait % 2 == 0) settle();
        pass(wait % 5 days);
        Side storage here = side(atA);
        (,, uint64 epoch,) = inboxFor(here.id).stream(here.id);
        (address[] memory believed,,,) = inboxFor(here.id).stakeTable(here.id, epoch);
        for (uint256 i = 0; i < KEYS; i++) {
            address key = addressOf(pool[i]);
            if (here.registry.ownerOf(key) != owner || here.registry.bondFreeAt(key) > time()) continue;
            bool isOver = time() > inboxFor(here.id).tableEnd(here.id);
            for (uint256 j = 0; j < believed.length; j++) assertTrue(isOver || believed[j] != key, "free too early");
            vm.prank(owner);
            here.registry.withdraw(key);
            record("withdraw");
        }
    }

    /// Ends an epoch, if enough are awake: each sleeps one time out of four.
    function end(bool atA, uint256 asleep, uint256 wait) external action {
        pass(1 days + wait % 10 days);
        StakeRegistry registry = side(atA).registry;
        for (uint256 i = 0; i < KEYS; i++) {
            if ((asleep >> (2 * i)) & 3 == 0) continue;
            vm.prank(addressOf(pool[i]));
            registry.awake();
        }
        try registry.endEpoch() {
            record("end an epoch");
        } catch (bytes memory reason) {
            record("epoch refused");
            bytes4 why = bytes4(reason);
            assertTrue(
                why == Epochs.NotEnoughAwake.selector || why == Epochs.NothingChanged.selector
                    || why == Epochs.NoStake.selector || why == StakeLimits.BelowStakeFloor.selector
            );
        }
    }

    /// Below the floor no epoch begins, so a set that has expired is replaced only after somebody has bonded more.
    function beforeReplacement(Side storage from) internal override {
        record("expired set replaced");
        StakeRegistry registry = from.registry;
        StakeRegistry.Validator[] memory all = registry.candidates();
        uint256 total = 0;
        for (uint256 i = 0; i < all.length; i++) total += all[i].stake;
        if (total >= registry.stakeFloor()) return;
        uint256 missing = registry.stakeFloor() - total;
        if (all.length == 0) {
            uint256 key = uint256(keccak256(abi.encode("newcomer", pool.length)));
            secretOf[addressOf(key)] = key;
            pool.push(key);
            return join(from, key, missing);
        }
        hoax(owner, owner.balance + missing);
        registry.addStake{value: missing}(all[0].bridgeKey);
    }

    /// A month's notice for one stream would let the other one's validators expire.
    function noticeSeconds() internal pure override returns (uint64) {
        return 0;
    }

    function sendSome(bool fromA, uint256 amount) external action {
        address from = fromA ? alice : bob;
        address token = fromA ? address(a.token) : address(b.otherToken);
        uint256 owned = fromA ? a.token.balanceOf(alice) : b.otherToken.balanceOf(bob);
        if (fromA && (time() > a.inbox.tableEnd(B) || time() > a.outbox.confirmedSetExpiry(B))) return;
        if (owned == 0) return;
        transfer(side(fromA), from, token, fromA ? bob : alice, bound(amount, 1, owned));
        record("send");
    }

    /// Carries some of what waits to cross, certified by as few as can.
    function carry(bool fromA, uint256 some, uint256 first) external action {
        uint64 source = fromA ? A : B;
        uint256 last = sentCount(source);
        (uint64 count,,,) = inboxFor(source).stream(source);
        if (last == count) return;
        relaySome(source, count + 1 + some % (last - count), fewest(source, first));
        record("deliver");
    }

    /// Validators with Δ − u, from a place in the table on, none of whom can be missed at the end.
    function fewest(uint64 source, uint256 first) private returns (uint256 mask) {
        renewIfEnded(source);
        (StakeRegistry.Validator[] memory v, uint256 u,) = sideOf(source).registry.table(epochs[source]);
        uint256 missing = 0;
        mask = (1 << v.length) - 1;
        for (uint256 i = 0; i < v.length; i++) {
            uint256 who = (first % v.length + i) % v.length;
            if (missing + v[who].stake > u) continue;
            missing += v[who].stake;
            mask ^= 1 << who;
        }
    }

    /// All validators of a former epoch, or of one to come, certify what waits: in that epoch's name, or in the present one's.
    function cheat(bool fromA, uint64 epoch, bool isDisguised) external action {
        uint64 source = fromA ? A : B;
        uint256 last = sentCount(source);
        (uint64 count,,,) = inboxFor(source).stream(source);
        epoch = uint64(bound(epoch, 1, sideOf(source).registry.epoch()));
        if (last == count || epoch == epochs[source]) return;
        uint256[] memory secrets = secretsOf(source, epoch);
        if (isDisguised && areIn(secrets, secretsOf(source, epochs[source]))) return;
        Entry[] memory entries = entriesOf(source, count + 1, count + 1);
        Certificate memory c = Certificate(isDisguised ? epochs[source] : epoch, sequences[source] + 1, 0, "", "");
        bytes32 digest =
            inboxFor(source).attestationDigest(source, c.epoch, c.sequence, count + 1, accOf(source, count + 1), 0);
        (c.signers, c.signatures) = sign(secrets, digest, ALL);
        vm.expectRevert();
        submit(source, entries, c);
        record("certificate of another epoch refused");
    }

    /// Whether all of them validate in the present epoch too, in the same places: then they may certify.
    function areIn(uint256[] memory secrets, uint256[] memory present) private pure returns (bool) {
        if (secrets.length > present.length) return false;
        for (uint256 i = 0; i < secrets.length; i++) if (secrets[i] != present[i]) return false;
        return true;
    }

    /// Somebody shows what a validator signed in any epoch: the stream as it is, or a lie. A third of all keys lie.
    function accuse(bool atA, uint256 who, uint64 epoch, bool isLie) external action {
        Side storage here = side(atA);
        StakeRegistry registry = here.registry;
        uint64 count = uint64(sentCount(here.id));
        if (count == 0) return;
        registry.noteAcc(atA ? B : A);
        bytes32 acc = isLie ? keccak256("never sent") : accOf(here.id, count);
        bytes32 digest = inboxFor(here.id).attestationDigest(here.id, epoch, count, count, acc, 0);
        bytes memory signature = signShort(pool[isLie ? who % (KEYS / 3) : who % KEYS], digest);
        uint256 bonds = bondsAt(registry);
        try registry.report(Evidence.Attestation(atA ? B : A, epoch, count, count, acc, 0), signature) {
            assertTrue(isLie);
            record("slash");
            uint256 lost = bonds - bondsAt(registry);
            locked[registry] += lost - lost / 20;
        } catch (bytes memory reason) {
            assertEq(bytes4(reason), isLie ? StakeRegistry.NothingToSlash.selector : Evidence.NoLie.selector);
            recordIf(!isLie, "true statement reported");
        }
    }

    receive() external payable {}

    /// Every registry holds what was bonded there, and the escrow covers the wrapped tokens.
    function invariant_bondsAndTokensAreConserved() public view {
        checkBonds(a.registry);
        checkBonds(b.registry);
        checkTokens();
    }

    function checkBonds(StakeRegistry registry) private view {
        assertEq(address(registry).balance, bondsAt(registry) + locked[registry]);
    }

    function bondsAt(StakeRegistry registry) private view returns (uint256 bonds) {
        for (uint256 i = 0; i < pool.length; i++) {
            (, uint96 stake) = registry.links(addressOf(pool[i]));
            bonds += stake;
        }
    }

    function checkTokens() private view {
        assertEq(a.token.totalSupply(), SUPPLY);
        assertEq(a.token.balanceOf(alice) + a.token.balanceOf(address(a.bridge)), SUPPLY);
        assertGe(a.bridge.escrowed(address(a.token), B), b.otherToken.totalSupply());
    }

    /// Whatever has happened, the streams go on with as few as can certify, and everything arrives.
    function afterRun() internal override {
        for (uint256 i = 0; i < 3; i++) {
            while (relaySome(A, sentCount(A), fewest(A, i)) < sentCount(A)) {}
            while (relaySome(B, sentCount(B), fewest(B, i)) < sentCount(B)) {}
        }
        assertEq(a.bridge.escrowed(address(a.token), B), b.otherToken.totalSupply());
        assertEq(epochs[A], a.registry.epoch());
        assertEq(epochs[B], b.registry.epoch());
        assertEq(a.outbox.confirmedEpoch(B), a.registry.epoch());
        assertEq(b.outbox.confirmedEpoch(A), b.registry.epoch());
    }
}
