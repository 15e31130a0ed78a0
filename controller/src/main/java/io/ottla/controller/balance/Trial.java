package io.ottla.controller.balance;

import java.util.ArrayDeque;
import java.util.Deque;

/** Makes changes to a draft that can be taken back, the latest first. */
final class Trial {
    private final Deque<Runnable> reversals = new ArrayDeque<>();

    void prefer(PartitionDraft partition, BrokerDraft leader) {
        BrokerDraft former = partition.leader();
        partition.prefer(leader);
        reversals.push(() -> partition.prefer(former));
    }

    void move(PartitionDraft partition, BrokerDraft giver, BrokerDraft taker) {
        partition.move(giver, taker);
        reversals.push(() -> partition.move(taker, giver));
    }

    /** The number of changes so far. */
    int size() {
        return reversals.size();
    }

    /** Keeps only the first {@code size} changes. */
    void takeBackTo(int size) {
        while (reversals.size() > size) {
            reversals.pop().run();
        }
    }
}
