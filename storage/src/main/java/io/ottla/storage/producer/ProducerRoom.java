package io.ottla.storage.producer;

import io.ottla.storage.budget.Account;
import io.ottla.storage.budget.Sender;
import io.ottla.storage.budget.Stake;
import io.ottla.storage.budget.StateBudget;
import io.ottla.storage.budget.StateKind;

/** Counts the producers of one partition against the node's budget. Owned by the partition's thread. */
public final class ProducerRoom {
    /** Null unless the partition is online. */
    private Account account;

    /** Null until a client has added a producer. */
    private Stake stake;

    private long nowMs;
    private long admittedMs;

    ProducerRoom() {}

    /** Charges new producers to a client, until {@link #endCharging}. */
    public void chargeTo(Sender.Source client, long timeMs) {
        noteTime(timeMs);
        if (account != null) {
            account.chargeTo(client);
        }
    }

    void noteTime(long timeMs) {
        nowMs = timeMs;
    }

    public void endCharging() {
        if (account != null) {
            account.endCharging();
        }
    }

    void open(StateBudget budget, long storedBytes) {
        account = budget.open(StateKind.PRODUCERS);
        account.setStored(storedBytes);
    }

    void close() {
        count(0);
        account = null;
        stake = null;
    }

    void count(long nowBytes) {
        if (account != null) {
            account.set(nowBytes);
        }
        if (stake != null) {
            stake.resize(nowBytes);
        }
    }

    /**
     * Asks for a new producer, and charges it to the client. The table is the thing that grows, so a flood of producers
     * on one partition leaves the reserve to the other partitions.
     */
    boolean admits(long producerId, long tableBytes, long producerBytes) {
        if (account == null) {
            return true;
        }
        boolean isAdmitted = account.admitsProducer(tableBytes, producerBytes, producerId, admittedMs, nowMs);
        admittedMs = isAdmitted ? nowMs : admittedMs;
        if (isAdmitted && account.hasSender()) {
            stake = stake == null ? new Stake(tableBytes) : stake;
            stake.add(account, producerBytes);
        }
        return isAdmitted;
    }

    boolean fits(long moreBytes) {
        return account == null || account.fits(moreBytes);
    }

    boolean isCrowded() {
        return account != null && account.isKindLarge();
    }

    String refusal() {
        return account.refusal();
    }
}
