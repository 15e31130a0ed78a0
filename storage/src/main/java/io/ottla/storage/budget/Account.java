package io.ottla.storage.budget;

/** What one owner of state takes of a {@link StateBudget}. Used by one thread at a time. */
public final class Account {
    private final StateBudget budget;
    private final StateKind kind;
    private long bytes;

    Account(StateBudget budget, StateKind kind) {
        this.budget = budget;
        this.kind = kind;
    }

    /** See {@link StateBudget#admitsNew}. */
    public boolean admitsNew(long moreBytes) {
        return budget.admitsNew(kind, moreBytes);
    }

    /** See {@link StateBudget#admitsGrowth}. */
    public boolean admitsGrowth(long sizeBytes, long moreBytes) {
        return budget.admitsGrowth(kind, sizeBytes, moreBytes);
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

    private void change(long nowBytes, boolean isStored) {
        if (nowBytes != bytes) {
            budget.count(kind, nowBytes - bytes, isStored);
            bytes = nowBytes;
        }
    }

    public long bytes() {
        return bytes;
    }
}
