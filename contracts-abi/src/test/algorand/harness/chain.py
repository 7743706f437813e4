"""Transaction groups on top of the emulator: inner calls, payments, minimum balances and rollback.

It also enforces the limits on logs and global state, and refuses re-entry. It knows nothing of opcode
budgets, references or transaction fees, which only a real algod can test.
"""

import base64
import copy
import functools
import hashlib
import inspect
import json
from collections import Counter
from dataclasses import dataclass, replace
from pathlib import Path

import pytest
from _algopy_testing import itxn
from _algopy_testing.context_helpers.txn_context import TransactionGroup
from _algopy_testing.decorators.arc4 import _type_to_arc4, maybe_arc4_metadata
from _algopy_testing.models.txn_fields import get_txn_defaults, narrow_field_type
from algopy import Account, Application, Asset, Bytes, OnCompleteAction, TransactionType, UInt64, arc4, gtxn, op

from harness import codec
from harness.assets import Assets
from harness.codec import plain
from mallard.logic_signatures import certificate_verifier

ALGO = 1_000_000
MIN_BALANCE = 100_000
LOG_BYTES_MAX = 1_024
GLOBAL_BYTES_MAX = 128
RETURN_PREFIX = bytes.fromhex("151f7c75")

COMPILED = Path(__file__).parents[3] / "main/resources/dev/mallard/contracts/algorand"
PROGRAMS = {
    name: base64.b64decode(program)
    for name, program in json.loads((COMPILED / "logic-signatures.json").read_bytes()).items()
}


def sha512_256(data):
    """Return the hash from which Algorand derives addresses and selectors."""
    return hashlib.new("sha512_256", data).digest()


def key_account(key):
    """Return the account that a bridge key controls."""
    return sha512_256(b"Program" + PROGRAMS["keyAccountPrefix"] + key + PROGRAMS["keyAccountSuffix"])


VERIFIER = sha512_256(b"Program" + PROGRAMS["certificateVerifier"])
ADMIN, GUARDIAN, USER, OTHER = (sha512_256(name) for name in (b"admin", b"guardian", b"user", b"other"))


class AbortError(Exception):
    """A transaction group was refused, and has changed nothing."""


def aborts(reason):
    """Return a context that expects a group to be refused for a reason."""
    return pytest.raises(AbortError, match=reason)


@dataclass
class Pay:
    """A payment. As an argument, its receiver defaults to the application, and its sender to the call's."""

    amount: int
    receiver: bytes | None = None
    sender: bytes | None = None
    # Zero stands for ALGO. The application sees the further fields, but they have no effect.
    asset: int = 0
    fields: dict | None = None


@dataclass
class Call:
    """An application call with encoded arguments. `signatures` are the arguments of a logic signature."""

    app: App
    sender: bytes
    arguments: list[bytes]
    payments: tuple[Pay, ...] = ()
    signatures: tuple[bytes, ...] = ()
    on_completion: OnCompleteAction = OnCompleteAction.NoOp


class Method:
    """An ABI method of a contract class."""

    def __init__(self, function):
        metadata = maybe_arc4_metadata(function)
        self.body = function.__wrapped__
        self.is_create = metadata.is_create
        self.signature = metadata.arc4_signature
        self.selector = sha512_256(self.signature.encode())[:4]
        kinds = inspect.get_annotations(self.body)
        self.result = kinds.pop("return")
        self.kinds = [kind for kind in kinds.values() if kind not in (gtxn.PaymentTransaction, gtxn.Transaction)]
        self.payments = len(kinds) - len(self.kinds)


@functools.cache
def methods_of(contract_class):
    """Return a contract's ABI methods by name."""
    return {name: Method(member) for name, member in inspect.getmembers(contract_class, maybe_arc4_metadata)}


class App:
    """A deployed application. `app.method(...)` submits a call, and `app.call("method", ...)` builds one."""

    def __init__(self, chain, contract):
        self.chain = chain
        self.contract = contract
        self.id = contract.__app_id__
        self.account = sha512_256(b"appID" + self.id.to_bytes(8))
        self.address = self.id.to_bytes(20)
        self.methods = methods_of(type(contract))
        self.data = chain.context.ledger._get_app_data(self.id)
        self.data.is_creating = False
        self.is_created = not any(method.is_create for method in self.methods.values())

    def call(self, name, *values, sender=USER):
        """Build a call. An int in place of a payment argument is its amount."""
        method = self.methods[name]
        given = (value if isinstance(value, Pay) else Pay(value) for value in values[: method.payments])
        payments = [replace(pay, receiver=pay.receiver or self.account, sender=pay.sender or sender) for pay in given]
        values = values[method.payments :]
        encoded = [codec.encode(kind, value) for kind, value in zip(method.kinds, values, strict=True)]
        return Call(self, sender, [method.selector, *encoded], tuple(payments))

    def __getattr__(self, name):
        """Return a function that submits a call, and returns its result."""
        if name not in self.methods:
            raise AttributeError(name)
        return lambda *values, sender=USER: plain(self.chain.submit(self.call(name, *values, sender=sender)))

    def state(self, name):
        """Return a value of the global state."""
        return self.data.global_state[name.encode()]

    def balance(self):
        """Return the account's balance."""
        return self.chain.balances[self.account]

    def min_balance(self):
        """Return what the account must hold for itself, its assets and its boxes."""
        boxes = sum(2_500 + 400 * (len(name) + len(value)) for name, value in self.data.boxes.items())
        return self.chain.min_balance(self.account) + boxes


class Chain:
    """A ledger whose time and round only the test advances."""

    def __init__(self, context, patch):
        self.context = context
        self.now = 1_800_000_000
        self.round = 1_000
        self.apps = {}
        self.balances = Counter(dict.fromkeys((ADMIN, GUARDIAN, USER, OTHER), 10**9 * ALGO))
        # The name and fields of each event, and each call, in the order of execution.
        self.events = []
        self.calls = []
        self._stack = []
        self._defaults = get_txn_defaults()
        context.set_template_var("VERIFIER", _account(VERIFIER))
        context.set_template_var("KEY_ACCOUNT_PREFIX", Bytes(PROGRAMS["keyAccountPrefix"]))
        context.set_template_var("KEY_ACCOUNT_SUFFIX", Bytes(PROGRAMS["keyAccountSuffix"]))
        patch.setattr(arc4, "abi_call", _Subscriptable(self._abi_call))
        patch.setattr(itxn, "get_txn_defaults", lambda: self._defaults)
        patch.setattr(itxn, "narrow_field_type", _narrow)
        patch.setattr(arc4, "emit", self._emit)
        patch.setitem(itxn._TXN_HANDLERS, TransactionType.Payment, self._inner_payment)
        patch.setitem(itxn._TXN_HANDLERS, TransactionType.ApplicationCall, self._inner_call)
        patch.setitem(itxn._TXN_HANDLERS, TransactionType.AssetTransfer, self._inner_asset_transfer)
        patch.setitem(itxn._TXN_HANDLERS, TransactionType.AssetConfig, self._inner_asset_creation)
        patch.setattr(op, "balance", lambda account: UInt64(self.balances[plain(account)]))
        patch.setattr(op, "min_balance", lambda account: UInt64(self.min_balance(plain(account))))
        self.assets = Assets()
        self.assets.install(patch)
        # The emulator's defaults differ from the protocol's.
        deposit = UInt64(MIN_BALANCE)
        context.ledger.patch_global_fields(asset_create_min_balance=deposit, asset_opt_in_min_balance=deposit)

    def min_balance(self, account):
        """Return what an account must hold for itself and its assets."""
        return MIN_BALANCE * (1 + self.assets.count(account))

    def deploy(self, contract_class, *values, sender=ADMIN):
        """Create an application, with the arguments of its method `create`."""
        self.context._default_sender = _account(sender)
        app = App(self, contract_class())
        self.apps[app.id] = app
        if not app.is_created:
            app.create(*values, sender=sender)
            app.is_created = True
        return app

    def submit(self, *transactions):
        """Run a group atomically, and return the last call's result."""
        balances, events, calls = self.balances.copy(), len(self.events), len(self.calls)
        assets = copy.deepcopy(vars(self.assets))
        saved = [(app.data, dict(app.data.global_state), dict(app.data.boxes)) for app in self.apps.values()]
        self.context.ledger.patch_global_fields(latest_timestamp=UInt64(self.now), round=UInt64(self.round))
        try:
            return self._run_group(transactions)[0]
        except (AssertionError, ArithmeticError, IndexError, RuntimeError, ValueError) as error:
            self.balances = balances
            vars(self.assets).update(assets)
            del self.events[events:], self.calls[calls:]
            for data, global_state, boxes in saved:
                data.global_state, data.boxes = global_state, boxes
            raise AbortError(str(error)) from error

    def submit_inner(self, *transactions):
        """Run an inner group of the application that is being called."""
        self._run_group(transactions)

    def emitted(self, name):
        """Return the fields of all events with a name."""
        return [fields for event, fields in self.events if event == name]

    def _run_group(self, transactions):
        steps = [step for item in transactions for step in (*getattr(item, "payments", ()), item)]
        group = [self._transaction(step, place) for place, step in enumerate(steps)]
        outer, result = self.context.txn._active_group, (None, [])
        try:
            for place, step in enumerate(steps):
                if isinstance(step, Pay):
                    self._move(step)
                else:
                    self.context.txn._active_group = TransactionGroup(group, place)
                    result = self._run_call(step, group, place)
                if not self._stack:
                    self._check_limits()
        finally:
            self.context.txn._active_group = outer
            self._set_caller(self._stack[:-1])
        return result

    def _run_call(self, call, group, place):
        app = call.app
        if call.sender == VERIFIER:
            signatures = map(Bytes, call.signatures)
            assert self.context.execute_logicsig(certificate_verifier, *signatures), "the logic signature refuses"
        # Clearing a local state runs another program, which approves without any effect.
        if call.on_completion == OnCompleteAction.ClearState:
            return None, []
        assert app not in self._stack, "an application cannot be re-entered"
        method = next((method for method in app.methods.values() if method.selector == call.arguments[0]), None)
        assert method, "the application has no such method"
        assert method.is_create != app.is_created, "the method is only for creation"
        assert call.on_completion == OnCompleteAction.NoOp, "the action is not allowed"
        values = [codec.decode(kind, data) for kind, data in zip(method.kinds, call.arguments[1:], strict=True)]
        self._set_caller(self._stack)
        self._stack.append(app)
        self.calls.append(call)
        try:
            result = method.body(app.contract, *group[place - method.payments : place], *values)
        finally:
            self._stack.pop()
        logs = group[place].fields["logs"]
        if result is not None:
            logs.append(RETURN_PREFIX + codec.encode(method.result, result))
        assert sum(map(len, logs)) <= LOG_BYTES_MAX, "the logs are too long"
        return result, logs

    def _transaction(self, step, place):
        fields = {**self._defaults, "sender": _account(step.sender), "group_index": UInt64(place)}
        if isinstance(step, Pay):
            fields |= step.fields or {}
            if step.asset:
                fields |= {"asset_receiver": _account(step.receiver), "asset_amount": UInt64(step.amount)}
                fields |= {"xfer_asset": Asset(step.asset), "type": TransactionType.AssetTransfer}
                return gtxn.AssetTransferTransaction(fields)
            fields |= {"receiver": _account(step.receiver), "amount": UInt64(step.amount)}
            return gtxn.PaymentTransaction(fields | {"type": TransactionType.Payment})
        fields |= {"app_id": Application(step.app.id), "on_completion": step.on_completion}
        fields |= {"app_args": [Bytes(argument) for argument in step.arguments]}
        return gtxn.ApplicationCallTransaction(fields | {"type": TransactionType.ApplicationCall})

    def _set_caller(self, stack):
        self.context.ledger.patch_global_fields(caller_application_id=UInt64(stack[-1].id if stack else 0))

    def _move(self, payment):
        if payment.asset:
            self.assets.move(payment.sender, payment.receiver, payment.asset, payment.amount)
            return
        assert self.balances[payment.sender] >= payment.amount, "the sender overspends"
        self.balances[payment.sender] -= payment.amount
        self.balances[payment.receiver] += payment.amount

    def _check_limits(self):
        assert not any(0 < balance < MIN_BALANCE for balance in self.balances.values()), "below the minimum balance"
        for app in self.apps.values():
            assert not app.data.boxes or app.balance() >= app.min_balance(), "below the minimum balance"
            for key, value in app.data.global_state.items():
                assert isinstance(value, int) or len(key + value) <= GLOBAL_BYTES_MAX, "a global value is too long"

    def _emit(self, event):
        self.events.append((type(event).__name__, plain(event)))
        self.context.txn._active_group.active_txn.append_log(_selector(type(event)) + codec.encode_struct(event))

    def _abi_call(self, target, *values, app_id):
        app = self.apps[plain(app_id)]
        signature = target if isinstance(target, str) else maybe_arc4_metadata(target).arc4_signature
        name = signature.partition("(")[0]
        assert name in app.methods, "the application has no such method"
        assert app.methods[name].signature == signature, "the application has no such method"
        values = [_payment(value.fields) if isinstance(value, itxn.Payment) else value for value in values]
        result, _logs = self._run_group([app.call(name, *values, sender=self._stack[-1].account)])
        return None if result is None else (result, None)

    def _inner_payment(self, fields):
        self._move(_payment(fields))
        return fields

    def _inner_asset_transfer(self, fields):
        self.assets.move(*(plain(fields[name]) for name in ("sender", "asset_receiver", "xfer_asset", "asset_amount")))
        return fields

    def _inner_asset_creation(self, fields):
        asset = self.assets.create(*(plain(fields[name]) for name in ("sender", "total", "metadata_hash")))
        return {**fields, "created_asset": Asset(asset)}

    def _inner_call(self, fields):
        # `pad` creates and deletes applications that only approve.
        if not fields["app_id"]:
            self.calls.append(None)
            return fields
        call = Call(self.apps[plain(fields["app_id"])], self._stack[-1].account, list(map(plain, fields["app_args"])))
        _result, logs = self._run_group([call])
        return {**fields, "logs": [Bytes(log) for log in logs]}


class _Subscriptable(functools.partial):
    """Stands in for `abi_call`, which may be given a result type."""

    def __getitem__(self, _result):
        return self


@functools.cache
def _selector(event_class):
    # The emulator cannot name the type of a struct that has one field.
    kinds = (_type_to_arc4(kind, "value", "output") for kind in inspect.get_annotations(event_class).values())
    return sha512_256(f"{event_class.__name__}({','.join(kinds)})".encode())[:4]


def _narrow(field, value):
    # The emulator wants a program as a tuple of pages, where the compiler also accepts a constant.
    is_constant_program = field.endswith("_program") and isinstance(value, bytes)
    return narrow_field_type(field, (Bytes(value),) if is_constant_program else value)


@functools.lru_cache(maxsize=1_024)
def _account(public_key):
    return Account(Bytes(public_key))


def _payment(fields):
    return Pay(plain(fields["amount"]), plain(fields["receiver"]), plain(fields["sender"]))
