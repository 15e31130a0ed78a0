package io.ottla.broker.console;

import java.util.List;

/**
 * The lags that a group's commits have left in one partition. They are the lowest points of the lag's swing, so they
 * show a change that is much smaller than the swing.
 *
 * @param base the commit with which the latest is compared. It is one to two minutes old, once there is such a commit
 * @param nextBase replaces the base when it is a minute old
 */
record CommitLags(Commit base, Commit nextBase, Commit previous, Commit latest) {
    /** A backlog is called steady only after its commits were watched for this long. */
    private static final long BASE_AGE_MS = 60_000;

    /** Producers and consumers are not perfectly regular. */
    private static final double ERROR_MARGIN = 1.5;

    private static final double MS_PER_S = 1_000;

    /**
     * @param lag at the first reading after the commit
     * @param error the records that may have arrived between the commit and that reading
     */
    record Commit(long atMs, long lag, long error) {}

    static CommitLags of(Commit first) {
        return new CommitLags(first, first, first, first);
    }

    CommitLags with(Commit next) {
        return latest.atMs() - nextBase.atMs() >= BASE_AGE_MS
                ? new CommitLags(nextBase, latest, latest, next)
                : new CommitLags(base, nextBase, latest, next);
    }

    /**
     * The change of the sum of some partitions' lags in records per second. It is 0 if the lag is steady, and NaN if
     * only further commits can tell. A change needs two commits, since one commit may lie in the middle of a burst.
     */
    static double perSecond(List<CommitLags> partitions) {
        long backlog = 0;
        long change = 0;
        long confirmedChange = 0;
        long spanMsMax = 0;
        double error = 0;
        double perSecond = 0;
        for (CommitLags lags : partitions) {
            long spanMs = lags.latest.atMs() - lags.base.atMs();
            long difference = lags.latest.lag() - lags.base.lag();
            backlog += lags.latest.lag() - lags.latest.error();
            change += difference;
            confirmedChange +=
                    Math.clamp(lags.previous.lag() - lags.base.lag(), Math.min(0, difference), Math.max(0, difference));
            spanMsMax = Math.max(spanMsMax, spanMs);
            error += ERROR_MARGIN * Math.max(lags.latest.error(), lags.base.error());
            perSecond += spanMs == 0 ? 0 : difference * MS_PER_S / spanMs;
        }
        if (backlog <= 0) {
            return 0;
        }
        if (Math.abs(change) > error) {
            return Long.signum(change) * confirmedChange > error ? perSecond : Double.NaN;
        }
        return spanMsMax < BASE_AGE_MS ? Double.NaN : 0;
    }
}
