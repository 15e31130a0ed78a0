package io.ottla.storage.budget;

import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The part of a {@link StateBudget} for one kind of state that clients can do without, such as fetch sessions. It is
 * limited, so that this state cannot crowd out groups and topics. Any thread may call it.
 */
public final class CacheShare {
    private static final Logger LOG = LoggerFactory.getLogger(CacheShare.class);

    private final StateBudget budget;
    private final StateKind kind;
    private final long assuredBytes;
    private final long bytesMax;
    private final String shortage;
    private final AtomicLong used = new AtomicLong();
    private final AtomicBoolean hasWarned = new AtomicBoolean();

    /**
     * @param assuredPercent the part of the budget that is admitted even if other state has spent the budget
     * @param percentMax the part that is admitted at most
     * @param shortage what happens without room, as a sentence for the log
     */
    public CacheShare(StateBudget budget, StateKind kind, int assuredPercent, int percentMax, String shortage) {
        this.budget = budget;
        this.kind = kind;
        this.assuredBytes = budget.limitBytes() / 100 * assuredPercent;
        this.bytesMax = budget.limitBytes() / 100 * percentMax;
        this.shortage = shortage;
    }

    /** Tells if the owners may keep so many more bytes. Logs the first refusal. */
    public boolean admits(long moreBytes) {
        if (fits(moreBytes)) {
            return true;
        }
        if (!hasWarned.get() && hasWarned.compareAndSet(false, true)) {
            LOG.warn(
                    "{}, for lack of memory. Raise {}, which follows OTTLA_HEAP by default", shortage, StateBudget.KEY);
        }
        return false;
    }

    /** Like {@link #admits}, without a line in the log. */
    public boolean fits(long moreBytes) {
        long bytes = used.get() + moreBytes;
        return moreBytes <= 0 || bytes <= assuredBytes || (bytes <= bytesMax && budget.fits(moreBytes));
    }

    /** Notes that the owners keep more, or less if {@code moreBytes} is negative. Spends nothing of the kind's reserve. */
    public void add(long moreBytes) {
        if (moreBytes != 0) {
            used.addAndGet(moreBytes);
            budget.count(kind, moreBytes, true);
        }
    }

    /** True if the rest of the budget is smaller than this share may be. Owners then drop what is not in use. */
    public boolean isBudgetShort() {
        return !budget.fits(bytesMax);
    }

    public long bytesMax() {
        return bytesMax;
    }
}
