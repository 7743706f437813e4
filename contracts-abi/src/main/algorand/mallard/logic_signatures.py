"""The two logic signatures. They are compiled first, because the applications embed them."""

from algopy import Bytes, Global, TemplateVar, Txn, gtxn, logicsig, op, urange

from mallard.signing import recover


@logicsig(name="CertificateVerifier")
def certificate_verifier() -> bool:
    """Send an application call only if its arguments name a digest and who signed it ([AVM-2]).

    The call's arguments 1 and 2 are the digest and the SHA-256 of the signers' concatenated keys.
    The logic signature's two arguments hold the signatures, up to 64 in each. An application
    could recover at most about 80 signatures within its budget.
    """
    digest = Txn.application_args(1)
    keys = Bytes()
    for argument in urange(2):
        signatures = op.arg(argument)
        for offset in urange(0, signatures.length, 64):
            keys += recover(digest, op.extract(signatures, offset, 64))
    # Any account can use this signature, so a fee must not come out of the minimum balance.
    if Txn.fee != 0:
        funding = gtxn.PaymentTransaction(Txn.group_index - 1)
        if funding.receiver != Txn.sender or funding.amount < Txn.fee:
            return False
    # After a rekey, a call from this account would no longer prove that this program ran.
    return Txn.rekey_to == Global.zero_address and Txn.application_args(2) == op.sha256(keys)


# A salt would depend on the key, and the applications could then not derive the account.
@logicsig(name="BridgeKeyAccount", autosalt=False)
def bridge_key_account() -> bool:
    """Give a bridge key an Algorand account: approve any transaction that the key signs ([AVM-1]).

    The prefix keeps the signed text apart from EVM transactions and from EIP-712 messages.
    """
    digest = op.keccak256(b"MallardTx" + Txn.tx_id)
    return recover(digest, op.arg(0)) == TemplateVar[Bytes]("BRIDGE_KEY")
