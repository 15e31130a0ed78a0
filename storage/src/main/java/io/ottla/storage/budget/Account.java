package io.ottla.storage.budget;

/** What one owner of state takes of a {@link StateBudget}. Used by one thread at a time. */
public final class Account {
    private final StateBudget budget;
    private final StateKind kind;
    private long bytes;

    /** At most {@link #bytes}. */
    private long inheritedBytes;

    /** A part of {@link #bytes}. */
    private Spare spare = Spare.NONE;

    /** Null while the owner works for no client. */
    private Sender.Source source;

    Account(StateBudget budget, StateKind kind) {
        this.budget = budget;
        this.kind = kind;
    }

    /** Names the client that the owner works for, until {@link #endCharging}. Questions and {@link Stake}s go by it. */
    public void chargeTo(Sender.Source client) {
        source = client;
    }

    public void endCharging() {
        source = null;
    }

    public boolean hasSender() {
        return source != null;
    }

    /** The holder of the present sender; null without one. */
    Holder holder() {
        return source == null ? null : budget.holders(kind).holderOf(source.sender());
    }

    /** Adds to what the present sender holds, and returns its holder. Returns null without a sender. */
    Holder charge(long moreBytes) {
        if (source == null) {
            return null;
        }
        Sender sender = source.sender();
        Holder holder = budget.holders(kind).holderOf(sender);
        holder.add(sender.clientId(), moreBytes, !budget.fits(moreBytes));
        return holder;
    }

    /** Tells if the node may keep a new thing, such as a group. Counts and logs a refusal. */
    public boolean admitsNew(long moreBytes) {
        return budget.hasRoomForNew(kind, moreBytes) || budget.admitsToShare(kind, source, moreBytes);
    }

    /**
     * Tells if a thing may grow, such as a group by a member. Counts and logs a refusal.
     *
     * @param sizeBytes what the thing takes now
     */
    public boolean admitsGrowth(long sizeBytes, long moreBytes) {
        return budget.hasRoomForGrowth(kind, sizeBytes, moreBytes) || budget.admitsToShare(kind, source, moreBytes);
    }

    /**
     * Like {@link #admitsGrowth}, for the producers of a partition that gets a new one.
     *
     * @param earlierMs the time at which the partition has last admitted a producer
     */
    public boolean admitsProducer(long sizeBytes, long moreBytes, long producerId, long earlierMs, long nowMs) {
        return budget.hasRoomForGrowth(kind, sizeBytes, moreBytes)
                || budget.admitsProducer(source, moreBytes, producerId, earlierMs, nowMs);
    }

    /** Asks for a new thing if {@code sizeBytes} is 0, and for growth otherwise. */
    public boolean admits(long sizeBytes, long moreBytes) {
        return sizeBytes == 0 ? admitsNew(moreBytes) : admitsGrowth(sizeBytes, moreBytes);
    }

    /** See {@link StateBudget#fits}. */
    public boolean fits(long moreBytes) {
        return budget.fits(moreBytes);
    }

    /** True if all owners of this kind together take over an eighth of the budget. They should then save memory. */
    public boolean isKindLarge() {
        return budget.usedBytes(kind) > budget.limitBytes() / 8;
    }

    /** See {@link StateBudget#refusal}. */
    public String refusal() {
        return budget.refusal(kind);
    }

    /** Notes what the owner keeps now. An owner that ends sets 0. */
    public void set(long nowBytes) {
        change(nowBytes, false);
    }

    /** Does the same as {@link #set}, after the owner has read state from a disk or a store. */
    public void setStored(long nowBytes) {
        change(nowBytes, true);
    }

    /** Does the same as {@link #setStored}, for state that another node usually keeps. */
    public void setInherited(long nowBytes) {
        inherit(nowBytes);
        setStored(nowBytes);
    }

    private void inherit(long nowBytes) {
        budget.countInherited(nowBytes - inheritedBytes);
        inheritedBytes = nowBytes;
    }

    private void change(long nowBytes, boolean isStored) {
        if (nowBytes != bytes) {
            budget.count(kind, nowBytes - bytes, isStored);
            bytes = nowBytes;
        }
        if (nowBytes < inheritedBytes) {
            inherit(nowBytes);
        }
    }

    /** Notes which part of its state the owner keeps only while memory allows. An owner that ends sets none. */
    public void setSpare(Spare now) {
        if (!now.equals(spare)) {
            budget.spare().change(this, spare, now);
            budget.count(kind, spare.bytes() - now.bytes(), true);
            spare = now;
        }
    }

    /** The bytes of spare state that all owners together must drop. */
    public long excessSpareBytes() {
        return budget.excessSpareBytes();
    }

    /**
     * Returns the latest time of use of the spare state that goes now. State that was used later waits for the older
     * state of other owners.
     *
     * @param newestUseMs the latest time of use that spare state can have
     */
    public long spareCutoffMs(long newestUseMs) {
        return budget.spare().cutoffMs(excessSpareBytes(), newestUseMs);
    }

    public long bytes() {
        return bytes;
    }
}
