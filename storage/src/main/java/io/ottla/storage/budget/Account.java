package io.ottla.storage.budget;

/** What one owner of state takes of a {@link StateBudget}. Used by one thread at a time. */
public final class Account {
    private final StateBudget budget;
    private final StateKind kind;
    private long bytes;

    /** At most {@link #bytes}. */
    private long inheritedBytes;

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

    public long bytes() {
        return bytes;
    }
}
