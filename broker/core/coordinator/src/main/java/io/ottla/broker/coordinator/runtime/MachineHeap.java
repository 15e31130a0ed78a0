package io.ottla.broker.coordinator.runtime;

import io.ottla.storage.budget.Account;
import io.ottla.storage.budget.Sender;
import io.ottla.storage.budget.Spare;
import io.ottla.storage.budget.Stakes;
import java.util.Collection;
import java.util.Optional;
import java.util.function.Supplier;

/** Counts a machine's state against the node's budget, and charges it to the clients that add it. Owned by a shard. */
final class MachineHeap {
    private final CoordinatorMachine<?, ?, ?> machine;
    private final Account account;
    private final Stakes stakes;

    MachineHeap(CoordinatorMachine<?, ?, ?> machine, Account account) {
        this.machine = machine;
        this.account = account;
        this.stakes = new Stakes(account);
        machine.countedBy(account);
    }

    Account account() {
        return account;
    }

    /** @param isInherited whether another broker usually keeps this state */
    void countLoaded(boolean isInherited) {
        if (isInherited) {
            account.setInherited(machine.heapBytes());
        } else {
            account.setStored(machine.heapBytes());
        }
    }

    /** Runs a command in the name of its client. */
    void charging(Optional<Sender.Source> client, Runnable command) {
        client.ifPresentOrElse(account::chargeTo, account::endCharging);
        try {
            command.run();
        } finally {
            account.endCharging();
        }
    }

    /** Counts a change. Most changes leave the size as it is, and then the keys are not asked for. */
    void count(Supplier<Collection<String>> changedKeys) {
        long growth = machine.heapBytes() - account.bytes();
        if (growth != 0) {
            Collection<String> keys = changedKeys.get();
            keys.forEach(key -> stakes.resize(key, machine.heapBytesOf(key), keys.size() == 1 ? growth : 0));
            account.set(machine.heapBytes());
        }
        account.setSpare(machine.spare());
    }

    void release() {
        stakes.clear();
        account.set(0);
        account.setSpare(Spare.NONE);
    }
}
