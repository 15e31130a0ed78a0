package io.ottla.broker.status.rule;

import io.ottla.broker.api.sign.Sign;
import io.ottla.broker.status.ClusterState;
import io.ottla.broker.status.Finding;
import io.ottla.broker.status.Kind;
import io.ottla.broker.status.Subject;
import io.ottla.broker.text.Words;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The rule for the lag of mirrors. Each leader tells its own, and a finding has the sum for one source. */
final class MirrorRules {
    /** A mirror that is further behind gets a warning. */
    static final long LAG_MAX_MS = 60_000;

    private MirrorRules() {}

    private record Lag(long records, long ms) {
        Lag and(Lag other) {
            return new Lag(records + other.records, Math.max(ms, other.ms));
        }
    }

    static List<Finding> apply(ClusterState state) {
        Map<String, Lag> bySource = new TreeMap<>();
        state.brokers().stream()
                .flatMap(broker -> broker.signs().stream())
                .filter(sign ->
                        sign.type() == Sign.Type.MIRROR_LAG && sign.detail().matches("\\S+ \\d{1,18}"))
                .forEach(sign -> {
                    String[] words = sign.detail().split(" ", 2);
                    bySource.merge(words[0], new Lag(Long.parseLong(words[1]), sign.amount()), Lag::and);
                });
        return bySource.entrySet().stream()
                .map(each -> finding(each.getKey(), each.getValue()))
                .toList();
    }

    private static Finding finding(String source, Lag lag) {
        String sentence = "The mirror of " + source + " is " + Words.some(lag.records(), "record") + " and "
                + lag.ms() / 1000 + " s behind";
        return lag.ms() < LAG_MAX_MS
                ? Finding.of(Kind.MIRROR, Subject.CLUSTER, sentence)
                        .because("The brokers copy records after the source has committed them.")
                        .remedy("To see each topic, run:", "mirror", "status", Finding.CONNECTION)
                : Finding.of(Kind.MIRROR_BEHIND, Subject.CLUSTER, sentence)
                        .because("The first copy is under way, the source is out of reach, or the copying is too slow.")
                        .remedy("To see the cause for each topic, run:", "mirror", "status", Finding.CONNECTION);
    }
}
