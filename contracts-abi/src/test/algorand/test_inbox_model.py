"""Random deliveries, executions and pauses, against a simple model of the Inbox ([AVM-3], [AVM-4])."""

import random
from collections import Counter

import pytest

from harness import evm
from harness.bridge import HOUR, THERE, WINDOW
from harness.chain import GUARDIAN, aborts

PAGES = 4


def page_of(index):
    return (index - 1) // 64


class InboxRun:
    """Predicts whether each step succeeds, and checks the Inbox after it."""

    def __init__(self, link, chance):
        self.link, self.chain, self.chance = link, link.chain, chance
        self.count = self.clock = 0
        # The clock value at which each pending entry's window ends, and each settled entry's outcome.
        self.due = {}
        self.settled = {}
        # The count, bundle number, epoch and accumulator after each delivery.
        self.states = [(0, 0, 1, bytes(32))]
        self.seen = Counter()

    def accept(self):
        link, chance = self.link, self.chance
        size = chance.choice([1, 2, 5, 63, 64, chance.randint(1, 64)])
        last = self.count + size
        while len(link.entries) < last:
            link.append(b"fail" if chance.random() < 0.01 else b"hello", fee=chance.randint(1, 99))
        first = chance.randint(max(1, last - 63), self.count + 1)
        new = range(self.count + 1, last + 1)
        if page_of(last) - page_of(min((*self.due, *new))) >= PAGES:
            with aborts("too many entries are pending"):
                link.accept(first, last)
            self.seen["full"] += 1
            return
        link.accept(first, last)
        self.due |= dict.fromkeys(new, self.clock + WINDOW + (len(self.due) + size) // 16)
        self.count = last
        acc = evm.accumulate(link.entries[last - size : last], self.states[-1][3])
        self.states.append((last, len(self.states), 1, acc))

    def execute(self):
        """Execute neighbouring entries in one group."""
        ready = [index for index in sorted(self.due) if self.link.entries[index - 1].payload != b"fail"]
        start = self.chance.choice([0, 0, self.chance.randint(0, len(ready))])
        indexes = ready[start : start + 16]
        if self.chance.random() < 0.2:
            self.chance.shuffle(indexes)
        self.link.execute(*(self.link.entries[index - 1] for index in indexes))
        for index in indexes:
            self.settle(index, evm.EXECUTED)

    def drain(self):
        for _ in range(4):
            self.execute()

    def give_up(self):
        """Try the oldest or any entry, often in the last round of its window or in the next."""
        if not self.due:
            return
        index = self.chance.choice([min(self.due), self.chance.choice(sorted(self.due))])
        entry = self.link.entries[index - 1]
        payload, end = self.chance.choice([(entry.payload, self.due[index]), (b"", self.due[index] + WINDOW)])
        self.wait(max(0, end - self.clock + self.chance.choice([-WINDOW, 0, 1])))
        if self.clock > end:
            self.link.give_up(entry, payload=payload)
            self.settle(index, evm.FAILED)
        else:
            with aborts("window is open"):
                self.link.give_up(entry, payload=payload)
            self.seen["open"] += 1

    def replay(self):
        if self.settled:
            entry = self.link.entries[self.chance.choice(sorted(self.settled)) - 1]
            with aborts("not pending"):
                self.chance.choice([self.link.execute, self.link.give_up])(entry)

    def pause(self):
        self.chain.now += 10 * HOUR
        self.link.inbox.pause(THERE, sender=GUARDIAN)
        self.chain.round += self.chance.randint(0, 3 * WINDOW)
        self.link.inbox.resume(THERE, sender=GUARDIAN)

    def wait(self, rounds):
        self.chain.round += rounds
        self.clock += rounds

    def settle(self, index, outcome):
        self.seen["old" if index + 128 <= self.count else "recent"] += 1
        del self.due[index]
        self.settled[index] = outcome

    def check(self):
        source, bases = self.link.source(), self.link.page_bases()
        assert (source.count, source.acc, source.pending) == (self.count, self.states[-1][3], len(self.due))
        assert bases.keys() == {page_of(index) for index in self.due}
        assert source.pages == len(bases)
        # Nodes keep the bundles after the oldest base, so those must hold every pending entry.
        assert all(base in self.states for base in bases.values())
        assert all(bases[page_of(index)][0] < index for index in self.due)
        assert self.link.outcomes() == list(self.settled.items())

    def finish(self):
        """Settle the rest. Each entry must then have one receipt, and have reached its recipient at most once."""
        self.wait(2 * WINDOW)
        while self.due:
            indexes = sorted(self.due)[:16]
            self.link.give_up(*(self.link.entries[index - 1] for index in indexes))
            for index in indexes:
                self.settle(index, evm.FAILED)
        self.check()
        reported = []
        for receipt in (payload for payload in self.link.sent_payloads() if payload[0] == 1):
            first, outcomes = int.from_bytes(receipt[1:9]), receipt[25:]
            fees = sum(entry.fee for entry in self.link.entries[first - 1 :][: len(outcomes)])
            assert receipt == evm.outcomes(first, fees, outcomes)
            reported += enumerate(outcomes, first)
        assert reported == list(self.settled.items())
        executed = [index for index, outcome in self.settled.items() if outcome == evm.EXECUTED]
        assert [event.index for event in self.chain.emitted("Received")] == executed


@pytest.mark.parametrize(("seed", "load"), [(1, 2), (2, 5), (4, 9)])
def test_the_inbox_follows_its_model(bridge, seed, load):
    """[AVM-3], [AVM-4]: each entry is settled once, never fails inside its window, and pages are counted exactly."""
    run = InboxRun(bridge.connect(pages=PAGES), random.Random(seed))
    steps = {run.accept: load, run.execute: 3, run.drain: 1, run.give_up: 4, run.replay: 1, run.pause: 1}
    for step in run.chance.choices(list(steps), list(steps.values()), k=70):
        step()
        run.check()
    run.finish()
    assert len(run.settled) == run.count > 128
