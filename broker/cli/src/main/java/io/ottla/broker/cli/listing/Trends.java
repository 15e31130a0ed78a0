package io.ottla.broker.cli.listing;

import io.ottla.broker.peer.client.ClientClock;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Finds how the lags of groups change, by a second look. It waits only if some group may be falling behind or catching up. */
public record Trends(Map<String, Double> lagPerS, Set<String> keepingUp) {
    /** The default of {@code auto.commit.interval.ms}. Both looks then come equally long after a commit. */
    private static final long PAUSE_MS = 5_000;

    /** A group whose lag is younger keeps up. */
    private static final long YOUNG_MS = 2 * PAUSE_MS;

    /** The lag of a group without members is steady if its partitions have been idle for this long. */
    private static final long IDLE_MS = 60_000;

    private static final double MS_PER_S = 1_000;

    /**
     * @param groups the last result of {@link GroupListing#all}
     * @param waits false to do without the second look
     */
    public static Trends of(GroupListing listing, List<GroupReport> groups, ClientClock clock, boolean waits)
            throws IOException, InterruptedException {
        Trends trends = new Trends(new HashMap<>(), new HashSet<>());
        List<GroupReport> behind = new ArrayList<>();
        for (GroupReport group : groups) {
            if (group.judgement().hasAllAges() && group.judgement().lagMs().orElse(YOUNG_MS) < YOUNG_MS) {
                trends.keepingUp.add(group.id());
            } else if (group.lag() > 0) {
                behind.add(group);
            }
        }
        if (!mayChange(listing, behind, clock.nowMs())) {
            behind.forEach(group -> trends.lagPerS.put(group.id(), 0.0));
        } else if (waits) {
            // A slow first look is followed a whole number of intervals later.
            clock.sleep(PAUSE_MS - (clock.steadyMs() - listing.lookMs()) % PAUSE_MS);
            double seconds = (clock.steadyMs() - listing.lookMs()) / MS_PER_S;
            List<GroupReport> later =
                    listing.again(behind.stream().map(GroupReport::found).toList());
            for (int index = 0; index < behind.size(); index++) {
                trends.compare(behind.get(index), later.get(index), seconds);
            }
        }
        return trends;
    }

    private static boolean mayChange(GroupListing listing, List<GroupReport> behind, long nowMs) throws IOException {
        return behind.stream().anyMatch(group -> !group.found().group().isEmpty())
                || listing.hasRecordsSince(
                        behind.stream()
                                .flatMap(group -> group.begun().stream())
                                .map(GroupReport.Position::partition)
                                .collect(Collectors.toSet()),
                        nowMs - IDLE_MS);
    }

    /** A first commit in another partition is no growth, so the looks must cover the same partitions. */
    private void compare(GroupReport first, GroupReport later, double seconds) {
        if (later.lag() >= 0 && later.begun().size() == first.begun().size()) {
            lagPerS.put(first.id(), (later.lag() - first.lag()) / seconds);
        }
    }

    /** Returns {@code keeps-up}, {@code steady}, {@code growing} or {@code shrinking}; empty if that is unknown. */
    Optional<String> of(String group) {
        return keepingUp.contains(group)
                ? Optional.of("keeps-up")
                : Optional.ofNullable(lagPerS.get(group))
                        .map(rate -> rate == 0 ? "steady" : rate > 0 ? "growing" : "shrinking");
    }

    String textOf(String group) {
        double rate = Math.abs(lagPerS.getOrDefault(group, 0.0));
        return of(group).map(trend -> trend.replace('-', ' ')).orElse("-")
                + (rate == 0 ? "" : String.format(Locale.ROOT, rate < 10 ? " by %.1f/s" : " by %.0f/s", rate));
    }
}
