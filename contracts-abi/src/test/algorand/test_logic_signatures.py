"""The two logic signatures."""

import hashlib

import pytest
from algopy import Account, Bytes, UInt64
from eth_utils import keccak

from harness import evm
from harness.chain import OTHER, VERIFIER, aborts, key_account
from mallard.logic_signatures import bridge_key_account, certificate_verifier

DIGEST = keccak(b"digest")
KEYS = evm.sorted_keys("remote", 126)
TRANSACTION_ID = keccak(b"transaction")


def approves(chain, program, arguments, before=(), **fields):
    context = chain.context
    with context.txn.create_group([*before, context.any.txn.application_call(**fields)]):
        return context.execute_logicsig(program, *map(Bytes, arguments))


def verifier_approves(chain, signers, named, *, digest=DIGEST, **fields):
    signatures = b"".join(key.sign(DIGEST) for key in signers)
    keys_hash = hashlib.sha256(b"".join(key.address for key in named)).digest()
    arguments = [Bytes(b"call"), Bytes(digest), Bytes(keys_hash)]
    return approves(chain, certificate_verifier, [signatures[:4_096], signatures[4_096:]], app_args=arguments, **fields)


def key_account_approves(chain, signature):
    chain.context.set_template_var("BRIDGE_KEY", Bytes(KEYS[0].address))
    return approves(chain, bridge_key_account, [signature], txn_id=Bytes(TRANSACTION_ID))


@pytest.mark.parametrize("count", [1, 64, 65, 126])
def test_the_verifier_approves_a_call_that_names_the_signers(chain, count):
    """[AVM-2]"""
    assert verifier_approves(chain, KEYS[:count], KEYS[:count])


def test_the_verifier_refuses_other_keys_and_digests(chain):
    """[AVM-2]"""
    for named in (KEYS[:1], KEYS[:3], KEYS[1::-1]):
        assert not verifier_approves(chain, KEYS[:2], named)
    assert not verifier_approves(chain, [], KEYS[:1])
    assert not verifier_approves(chain, KEYS[:2], KEYS[:2], digest=keccak(b"other"))


def test_the_verifier_refuses_to_be_rekeyed(chain):
    """[AVM-2]"""
    assert not verifier_approves(chain, KEYS[:1], KEYS[:1], rekey_to=Account(Bytes(OTHER)))


def test_the_verifier_pays_only_a_fee_that_it_has_just_received(chain):
    """[AVM-2]"""
    fields = {"sender": Account(Bytes(VERIFIER)), "fee": UInt64(1_000)}
    for receiver, amount, is_approved in ((VERIFIER, 1_000, True), (VERIFIER, 999, False), (OTHER, 1_000, False)):
        funding = chain.context.any.txn.payment(receiver=Account(Bytes(receiver)), amount=UInt64(amount))
        assert verifier_approves(chain, KEYS[:1], KEYS[:1], before=[funding], **fields) == is_approved


@pytest.mark.parametrize(("signature", "reason"), [(bytes(64), "Failed to recover"), (bytes(63), "beyond length")])
def test_a_malformed_signature_aborts(chain, link, signature, reason):
    link.append()
    proof, accept = link.delivery()
    proof.signatures = (proof.signatures[0], signature)
    with aborts(reason):
        chain.submit(proof, accept)


def test_a_key_account_approves_only_what_its_key_signed_after_the_prefix(chain):
    """[AVM-1]"""
    assert key_account_approves(chain, KEYS[0].sign(keccak(b"MallardTx" + TRANSACTION_ID)))
    assert not key_account_approves(chain, KEYS[1].sign(keccak(b"MallardTx" + TRANSACTION_ID)))
    assert not key_account_approves(chain, KEYS[0].sign(keccak(b"MallardTx" + DIGEST)))
    assert not key_account_approves(chain, KEYS[0].sign(keccak(TRANSACTION_ID)))


def test_a_heartbeat_comes_from_the_keys_own_account(bridge):
    """[AVM-1]"""
    key = bridge.keys[0].address
    with aborts("only the bridge key's account"):
        bridge.registry.awake(key, sender=key_account(KEYS[0].address))
    bridge.registry.awake(key, sender=key_account(key))
