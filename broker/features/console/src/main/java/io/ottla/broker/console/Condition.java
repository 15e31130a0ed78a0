package io.ottla.broker.console;

import io.ottla.broker.data.repair.ReplicaStatus;
import io.ottla.broker.status.ClusterState;
import io.ottla.broker.status.Finding;
import io.ottla.broker.status.Kind;
import io.ottla.broker.status.Level;
import io.ottla.broker.status.Subject;
import io.ottla.broker.status.print.CommandLines;
import io.ottla.broker.status.rule.Status;
import io.ottla.broker.text.Words;
import io.ottla.broker.text.json.JsonObject;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * A line of the start page: a problem of the cluster, or that all is well. Most come from the rules of {@code ottla
 * status}. The console adds those that need its rates and its memory of earlier answers.
 *
 * @param kind that of the finding; null for a line that only the console has
 * @param cause the path of the page that shows the cause, such as {@code groups/billing}; null for the start page
 * @param why the cause in words; empty if the sentence says it all, as with {@code remedy}
 * @param command the arguments of {@code ottla}, as in a {@link Finding}
 * @param owner as in a {@link Finding}; null for none
 */
record Condition(
        Kind kind,
        Level level,
        String sentence,
        String cause,
        String why,
        String remedy,
        List<String> command,
        String owner) {
    private static final String CLUSTER = "cluster";

    private Condition(Level level, String sentence, String cause) {
        this(null, level, sentence, cause, "", "", List.of(), null);
    }

    /** A hint from the console's own rates and counts. It is a note, so that the page has the level of the status. */
    static Condition hint(String sentence, String cause, String remedy, String... command) {
        return new Condition(null, Level.NOTE, sentence, cause, "", remedy, List.of(command), null);
    }

    /** The only line of a page whose other facts may be outdated. */
    static List<Condition> blind(String reason) {
        return List.of(new Condition(Level.BAD, reason, null));
    }

    /**
     * Returns all problems, the most urgent first. If there is none, the first condition is that all is well. Notes
     * come last.
     *
     * @param brokerId the console's own broker
     */
    static List<Condition> of(ClusterState surveyed, Snapshot snapshot, Findings findings, int brokerId) {
        Status status = Status.of(surveyed.withSigns(brokerId, findings.signs()));
        List<Condition> all = new ArrayList<>();
        status.findings().forEach(finding -> all.add(of(finding)));
        surveyed.gaps().forEach(gap -> all.add(new Condition(Level.NOTE, "Not seen: " + gap.sentence(), null)));
        all.addAll(ownLines(snapshot));
        all.sort(Comparator.comparing(Condition::level).reversed());
        if (all.isEmpty() || all.getFirst().level() == Level.NOTE) {
            long repairs = findings.count(ReplicaStatus.State.REPAIRED);
            String repaired = repairs == 0 ? "" : "; " + Words.some(repairs, "repair") + " on this broker";
            all.addFirst(new Condition(Level.GOOD, status.verdict() + repaired, null));
        }
        return all;
    }

    private static Condition of(Finding finding) {
        return new Condition(
                finding.kind(),
                finding.kind().level(),
                finding.sentence(),
                pageOf(finding.subject()),
                finding.cause(),
                finding.remedy(),
                finding.command(),
                finding.owner().orElse(null));
    }

    private static String pageOf(Subject subject) {
        if (subject.group() != null) {
            return "groups/" + encoded(subject.group());
        }
        // The topic of a refusal may have any name, even an invalid one.
        return subject.topic() == null ? CLUSTER : "topics/" + encoded(subject.topic());
    }

    private static String encoded(String name) {
        return URLEncoder.encode(name, StandardCharsets.UTF_8).replace("+", "%20");
    }

    private static List<Condition> ownLines(Snapshot snapshot) {
        List<Condition> lines = new ArrayList<>();
        if (!snapshot.groupsMissing().isEmpty()) {
            lines.add(new Condition(Level.WARNING, "Groups may be missing: " + snapshot.groupsMissing(), CLUSTER));
        }
        snapshot.imbalance()
                .ifPresent(sentence ->
                        lines.add(hint(sentence, CLUSTER, "Even them out:", "balance", "--apply", Finding.CONNECTION)));
        Strain.heat(snapshot.topics().values()).ifPresent(lines::add);
        return lines;
    }

    JsonObject toJson(CommandLines commands) {
        return new JsonObject()
                .put("kind", kind == null ? null : kind.id())
                .put("level", level.id())
                .put("sentence", sentence)
                .put("cause", cause)
                .put("owner", owner)
                .put("why", why)
                .put("remedy", remedy)
                .put("command", commands.of(command).orElse(null));
    }
}
