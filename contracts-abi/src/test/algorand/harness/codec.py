"""ARC-4 encoding of the types that the applications use, and conversion to plain Python values.

The emulator builds new classes whenever it reads or writes a struct, which takes milliseconds for each
access to a box. `install` makes it use this codec instead. `test_harness.py` compares the two.
"""

import dataclasses
import functools
from types import SimpleNamespace

import algopy
from _algopy_testing import serialize
from _algopy_testing.utils import get_static_size_of
from algopy import Account, Application, Asset, BigUInt, Bytes, String, UInt64, arc4
lazy import pytest

STRUCTS = (algopy.Struct, arc4.Struct)
size_of = functools.cache(get_static_size_of)
_serializer_of = functools.cache(serialize.get_native_to_arc4_serializer)


def plain(value):
    """Return a value of Algorand Python as an int, bytes, or a namespace of those."""
    if value is None or isinstance(value, int | bytes):
        return value
    if isinstance(value, UInt64 | BigUInt):
        return value.value
    if isinstance(value, Application | Asset):
        return value.id.value
    if isinstance(value, STRUCTS):
        return SimpleNamespace(**{name: plain(vars(value)[name]) for name, *_ in _layout(type(value))})
    if isinstance(value, arc4.UIntN | arc4.BigUIntN):
        return int.from_bytes(value.bytes.value)
    return value.value if isinstance(value, Bytes) else value.bytes.value


def encode(kind, value):
    """Return the encoding of a plain or an Algorand Python value. Bytes stand for a value of any fixed size."""
    if isinstance(value, STRUCTS):
        return encode_struct(value)
    if kind == tuple[bool, Bytes]:
        return encode(bool, value[0]) + (3).to_bytes(2) + encode(Bytes, value[1])
    if isinstance(value, tuple):
        return b"".join(map(encode, kind.__args__, value, strict=True))
    value = plain(value)
    if kind is bool:
        return b"\x80" if value else b"\x00"
    if kind in (Bytes, String):
        return len(value).to_bytes(2) + value
    return value.to_bytes(size_of(kind)) if isinstance(value, int) else value


def decode(kind, data):
    """Return the value of Algorand Python, and refuse a wrong length as the compiled programs do."""
    if kind in (Bytes, String):
        assert int.from_bytes(data[:2]) == len(data) - 2, "the argument has a wrong length"
        return Bytes(data[2:]) if kind is Bytes else String.from_bytes(data[2:])
    assert len(data) == (1 if kind is bool else size_of(kind)), "the argument has a wrong length"
    if kind is bool:
        return data != b"\x00"
    if kind in (UInt64, Application):
        return kind(int.from_bytes(data))
    return Account(Bytes(data)) if kind is Account else kind.from_bytes(data)


def encode_struct(value):
    """Return a struct's encoding."""
    head = bytearray()
    tails = []
    for name, kind, offset, size, bit in _layout(type(value)):
        field = vars(value)[name]
        head.extend(bytes(offset + size - len(head)))
        if kind is bool:
            head[offset] |= bit if field else 0
        elif kind is Bytes:
            tails.append((offset, encode(kind, field)))
        else:
            head[offset:] = field.value.to_bytes(8) if kind is UInt64 else encode(kind, field)
    for offset, tail in tails:
        head[offset : offset + 2] = len(head).to_bytes(2)
        head += tail
    return bytes(head)


def decode_struct(kind, data):
    """Return a struct without dynamic fields."""
    value = object.__new__(kind)
    vars(value).update(_fields(kind, plain(data)), _on_mutate=None)
    return value


def install(patch: pytest.MonkeyPatch):
    """Replace the emulator's encoding of structs."""

    def write_back(value):
        value._value = encode_struct(value)

    patch.setattr(serialize, "get_native_to_arc4_serializer", _serializer_of)
    for base in STRUCTS:
        patch.setattr(base, "from_bytes", classmethod(decode_struct))
        patch.setattr(base, "_update_backing_value", write_back)
        patch.setattr(base, "copy", lambda value: decode_struct(type(value), encode_struct(value)))
        # The emulator's version tracks changes of nested structs, and all of those are frozen here.
        patch.setattr(base, "__getattribute__", object.__getattribute__)
    patch.setattr(algopy.Struct, "serialize", encode_struct)
    patch.setattr(arc4.Struct, "bytes", property(lambda value: Bytes(encode_struct(value))))


@functools.lru_cache(maxsize=1_024)
def _fields(kind, data):
    return {
        name: bool(data[offset] & bit) if field is bool else _field(field, data[offset : offset + size])
        for name, field, offset, size, bit in _layout(kind)
    }


_field = functools.lru_cache(maxsize=1_024)(decode)


@functools.cache
def _layout(kind):
    """Return each field's name, type, offset, size and bit. Adjacent booleans share a byte."""
    rows = []
    end = bit = 0
    for field in dataclasses.fields(kind):
        if field.type is bool and bit > 1:
            bit >>= 1
            rows.append((field.name, bool, end - 1, 1, bit))
            continue
        bit = 0x80 if field.type is bool else 0
        size = {bool: 1, Bytes: 2}.get(field.type) or size_of(field.type)
        rows.append((field.name, field.type, end, size, bit))
        end += size
    return rows
