package io.ottla.bench.soak.check;

import io.ottla.bench.soak.history.Entry;
import io.ottla.bench.soak.history.Event;
import io.ottla.bench.soak.history.Event.Accepted;
import io.ottla.bench.soak.history.Event.Accepting;
import io.ottla.bench.soak.history.Event.Delivered;
import java.util.BitSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** A share group accepts each owed record, and never gets it again once that is confirmed. */
final class ShareCheck implements Check {
    /**
     * For this long, another member may still get a record that is accepted. It may have held the record since an expired
     * lock, or talk to a deposed leader that is cut off. The member that got the confirmation has no such excuse.
     */
    static final long OTHERS_LAG_MS = 45_000;

    private record Share(String group, String log) {}

    private record Confirmation(String client, long line, long timeMs) {}

    private final Facts facts;
    private final Findings findings;
    private final Map<Share, BitSet> attempts = new LinkedHashMap<>();
    private final Map<Share, Map<Long, Confirmation>> confirmations = new HashMap<>();

    ShareCheck(Facts facts, Findings findings) {
        this.facts = facts;
        this.findings = findings;
    }

    @Override
    public void see(Entry entry) {
        Event event = entry.event();
        if (event instanceof Accepting attempt) {
            BitSet offsets = attempts(new Share(attempt.group(), attempt.log()));
            attempt.offsets().forEach(offset -> offsets.set(Math.toIntExact(offset)));
        } else if (event instanceof Accepted accepted) {
            Map<Long, Confirmation> known = confirmations(new Share(accepted.group(), accepted.log()));
            Confirmation confirmation = new Confirmation(accepted.client(), entry.line(), entry.timeMs());
            accepted.offsets().forEach(offset -> known.putIfAbsent(offset, confirmation));
        } else if (event instanceof Delivered delivery) {
            check(delivery, entry);
        }
    }

    private BitSet attempts(Share share) {
        return attempts.computeIfAbsent(share, unused -> new BitSet());
    }

    private Map<Long, Confirmation> confirmations(Share share) {
        return confirmations.computeIfAbsent(share, unused -> new HashMap<>());
    }

    private void check(Delivered delivery, Entry entry) {
        Map<Long, Confirmation> known = confirmations(new Share(delivery.group(), delivery.log()));
        for (long offset : delivery.offsets()) {
            Confirmation earlier = known.get(offset);
            if (earlier != null
                    && (earlier.client().equals(delivery.client())
                            || entry.timeMs() - earlier.timeMs() > OTHERS_LAG_MS)) {
                String text = delivery.client() + " got offset " + offset + " of " + delivery.log() + " again";
                findings.add(Anomaly.Kind.SHARE_RECORD_REDELIVERED, text, earlier.line(), entry.line());
            }
        }
    }

    /** A group owes all partitions of its topic, even one from which it never got a record. */
    private void addOtherLogsOfTopic(Share share) {
        facts.logNames().stream()
                .filter(log -> topicOf(log).equals(topicOf(share.log())))
                .sorted()
                .forEach(log -> attempts(new Share(share.group(), log)));
    }

    private static String topicOf(String log) {
        return log.substring(0, log.lastIndexOf('-'));
    }

    @Override
    public void finish() {
        if (facts.drainedLine() == 0) {
            return;
        }
        List.copyOf(attempts.keySet()).forEach(this::addOtherLogsOfTopic);
        attempts.forEach((share, offsets) -> facts.owed(share.log(), 0, Long.MAX_VALUE)
                .filter(write -> !write.isReportedMissing && !offsets.get(Math.toIntExact(write.offset)))
                .forEach(write -> findings.add(
                        Anomaly.Kind.SHARE_RECORD_LOST,
                        "group " + share.group() + " is done, and never accepted " + write,
                        write.sentLine,
                        write.placedLine,
                        facts.drainedLine())));
    }
}
