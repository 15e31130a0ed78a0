package io.ottla.broker.cli.restore.point;

import io.ottla.broker.cli.backup.format.Outline;
import io.ottla.broker.cli.backup.format.Overrun;
import io.ottla.broker.cli.backup.format.RunId;
import io.ottla.broker.cli.backup.job.Job;
import io.ottla.broker.cli.backup.job.Shown;
import io.ottla.broker.peer.client.LastingException;
import io.ottla.broker.text.Names;
import io.ottla.broker.text.Words;
import java.util.List;
import java.util.Optional;

/** The time that the user has given for a restore. A point's own time names that point, and any other limits the records. */
record TimeLimit(Job job, long untilMs) {
    /** The present time may come from a clock that is ahead by this much. */
    private static final long CLOCK_AHEAD_MAX_MS = 15 * 60_000;

    /** No time zone is further ahead of UTC. */
    private static final long ZONE_AHEAD_MAX_MS = 14 * 3_600_000;

    /** A local time without its zone would often take the newest point, with the records that are to be left out. */
    void checkIsPast(List<String> points, boolean lacksZone) throws LastingException {
        if (points.stream().anyMatch(key -> RunId.timeMsOf(key) == untilMs)) {
            return;
        }
        long aheadMs = untilMs - job.clock().nowMs();
        String meaning = "--to-datetime is " + Shown.time(untilMs) + " in UTC, " + Words.span(Math.abs(aheadMs))
                + (aheadMs > 0 ? " in the future." : " ago.");
        if (lacksZone && aheadMs > CLOCK_AHEAD_MAX_MS && aheadMs <= ZONE_AHEAD_MAX_MS) {
            throw new LastingException(meaning
                    + " Give a local time its zone, as in 14:30+02:00. For the newest point, leave the option out");
        }
        job.say(aheadMs > 0 ? "Warning: " + meaning + " So it leaves out no saved record." : meaning);
    }

    /** Rules out a point that may have records of the wanted topics from after the limit. */
    Optional<String> flawOf(Outline point, Wish wish) {
        return point.timeMs() + point.overrun().msOf(wish::needs) <= untilMs || point.timeMs() == untilMs
                ? Optional.empty()
                : Optional.of("may have records from after that time; --to-datetime " + Shown.time(point.endMs())
                        + " takes it");
    }

    /** Leaves the choice to the user if the point that the limit names is known to have later records. */
    void checkNamed(Outline point, Wish wish) throws LastingException {
        if (point.endMs() - untilMs <= Overrun.USUAL_MS) {
            return;
        }
        List<String> late =
                point.overrun().topics().stream().filter(wish::needs).toList();
        String end = Shown.time(point.endMs());
        if (!late.isEmpty()) {
            throw new LastingException("the point " + Shown.time(untilMs) + " also has records of " + Names.shown(late)
                    + " that were written during its run. Take it with them by --to-datetime " + end
                    + ", or the point before it by --to-datetime " + Shown.time(untilMs - 1));
        }
        job.say("The point may have records that were written up to " + end + ", during its run.");
    }
}
