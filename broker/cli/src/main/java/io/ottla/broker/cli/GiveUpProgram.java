package io.ottla.broker.cli;

import io.ottla.broker.api.discovery.GiveUpField;
import io.ottla.broker.cli.connect.CommandClient;
import io.ottla.broker.data.repair.HoleReport;
import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.peer.client.ClientClock;
import io.ottla.broker.peer.client.LastingException;
import io.ottla.broker.peer.client.Patience;
import io.ottla.broker.peer.client.Topics;
import io.ottla.broker.text.json.JsonObject;
import io.ottla.broker.text.option.Arguments;
import io.ottla.broker.text.option.Option;
import io.ottla.broker.text.option.Usage;
import io.ottla.storage.TopicPartition;
import io.ottla.storage.log.OffsetRange;
import io.ottla.wire.message.DescribeClusterRequest;
import io.ottla.wire.message.DescribeClusterResponse;
import java.io.IOException;
import java.io.PrintStream;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The command {@code ottla give-up}: names the records of a partition that no running replica has, and gives up one range of them. */
final class GiveUpProgram extends ClientCommand {
    private static final Option<String> TOPIC = Option.text("--topic", "NAME", "The topic.");
    private static final Option<Integer> PARTITION = Option.integer("--partition", "NUMBER", "The partition.");
    private static final Option<OffsetRange> OFFSETS = Option.of(
            "--offsets",
            "FIRST-LAST",
            GiveUpProgram::range,
            "Gives up the records in this range that no running replica has.");
    private static final Pattern RANGE = Pattern.compile("(\\d{1,18})(?:-(\\d{1,18}))?");

    /** A broker that has just failed counts as running for some seconds. */
    private static final long ANSWER_PATIENCE_MS = 20_000;

    private static final long REPAIR_PATIENCE_MS = 120_000;

    private static final String SIDE_EFFECTS =
            "A transaction that ended in these offsets can get another outcome, mainly if"
                    + " a segment is lost. In a compacted topic, a key can get an older value back.";

    GiveUpProgram(PrintStream out, PrintStream err) {
        super(out, err);
    }

    @Override
    Usage usage(String name) {
        return client(
                        "Names the damaged records of a partition that no running replica has. Changes nothing without --offsets.",
                        "Needs the right Alter on the cluster.")
                .with(TOPIC.required(), PARTITION.required(), OFFSETS);
    }

    private static OffsetRange range(String text) {
        Matcher parts = RANGE.matcher(text);
        if (parts.matches()) {
            long firstOffset = Long.parseLong(parts.group(1));
            long lastOffset = parts.group(2) == null ? firstOffset : Long.parseLong(parts.group(2));
            if (firstOffset <= lastOffset) {
                return new OffsetRange(firstOffset, lastOffset + 1);
            }
        }
        throw new IllegalArgumentException("'" + text + "' is no range such as 120-139");
    }

    @Override
    boolean mayChangeCluster(Arguments parsed) {
        return parsed.has(OFFSETS);
    }

    @Override
    int execute(Arguments parsed) throws IOException, InterruptedException {
        TopicPartition partition = new TopicPartition(parsed.get(TOPIC), parsed.get(PARTITION));
        Optional<OffsetRange> offsets = parsed.value(OFFSETS);
        try (CommandClient client = connect(parsed)) {
            HoleReport report = ask(client, partition, List.of());
            describe(partition, report);
            List<OffsetRange> chosen = report.holesIn(offsets.stream().toList());
            if (offsets.isEmpty()) {
                adviceFor(report).ifPresent(advice -> {
                    say(SIDE_EFFECTS);
                    say(advice);
                });
            } else if (chosen.isEmpty()) {
                return fail(
                        ExitCode.FAILED,
                        "gave up nothing: none of the offsets " + offsets.get() + " is lost on all running replicas");
            } else if (!report.holes().containsAll(chosen)) {
                return fail(
                        ExitCode.FAILED,
                        "gave up nothing: readers cannot go on after only a part of " + named(report.holes())
                                + ". Name each of these ranges whole, or not at all");
            } else {
                giveUp(client, partition, chosen, report.holes());
            }
            output.json(() -> new JsonObject()
                    .put("unreadable", report.unreadable(), GiveUpField::toJson)
                    .put("lost", report.holes(), GiveUpField::toJson)
                    .putNumbers("absentBrokers", report.absent())
                    .put("givenUp", chosen, GiveUpField::toJson));
            return ExitCode.OK;
        }
    }

    private void describe(TopicPartition partition, HoleReport report) {
        if (report.unreadable().isEmpty()) {
            say("The leader of " + partition + " knows of no damaged records. If you expect some, let a consumer read"
                    + " their offsets, and repeat this command.");
        } else if (report.holes().isEmpty()) {
            say("The leader of " + partition + " cannot read the offsets " + named(report.unreadable())
                    + ", but other replicas can repair them.");
        } else {
            say("No running replica of " + partition + " has the records at the offsets " + named(report.holes())
                    + ".");
            if (report.holes().size() > 1) {
                say("If several of these ranges lie in one segment, readers wait until you have given up all of them.");
            }
            if (!report.absent().isEmpty()) {
                say("The brokers " + report.absent()
                        + " are down, and may have them. If you can, start those instead.");
            }
        }
    }

    private static Optional<String> adviceFor(HoleReport report) {
        return report.holes().stream()
                .findFirst()
                .map(first -> "To lose these records, repeat this command with " + OFFSETS + " " + first.fromOffset()
                        + "-" + (report.holes().getLast().toOffset() - 1));
    }

    /**
     * Repeats the request until the leader's log is written without the records, since a new leader has not heard it.
     *
     * @param known the holes that the operator has seen
     */
    private void giveUp(
            BrokerCalls brokers, TopicPartition partition, List<OffsetRange> chosen, List<OffsetRange> known)
            throws IOException, InterruptedException {
        Patience patience = new Patience(ClientClock.REAL, REPAIR_PATIENCE_MS);
        HoleReport report = ask(brokers, partition, chosen);
        say("Waiting until the leader has written its segment without the offsets " + named(chosen)
                + ". If that takes long, 'ottla status' tells what the repair waits for.");
        while (report.unreadable().stream().anyMatch(range -> chosen.stream().anyMatch(range::overlaps))) {
            if (!report.holesIn(known).equals(report.holes())) {
                throw new IOException("the repair has found more damage, and no running replica has the offsets "
                        + named(report.holes()) + ". " + adviceFor(report).orElseThrow());
            }
            if (patience.isOver()) {
                throw new IOException("the leader still cannot read the offsets " + named(report.unreadable())
                        + ", and forgets this request if it restarts. 'ottla status' tells what its repair waits for");
            }
            patience.pause();
            report = ask(brokers, partition, chosen);
        }
        say("Gave up the offsets " + named(chosen) + ". Readers of " + partition + " go on after them.");
        say(
                "The leader keeps the damaged bytes. 'ottla salvage --records' in its log directory prints the records that are left in them.");
    }

    private static String named(List<OffsetRange> ranges) {
        return ranges.stream().map(OffsetRange::toString).collect(Collectors.joining(", "));
    }

    private static HoleReport ask(BrokerCalls brokers, TopicPartition partition, List<OffsetRange> wanted)
            throws IOException, InterruptedException {
        var request = new DescribeClusterRequest()
                .unknownTaggedFields(List.of(GiveUpField.of(new GiveUpField.Request(partition, wanted))));
        // A wrong address fails here, without the retries.
        Topics.none(brokers);
        return new Patience(ClientClock.REAL, ANSWER_PATIENCE_MS).ask(() -> {
            int leaderId = leaderOf(brokers, partition);
            if (leaderId < 0) {
                throw new IOException(partition + " has no leader; see 'ottla status'");
            }
            HoleReport report = GiveUpField.reportIn(brokers.ask(leaderId, request, DescribeClusterResponse.class)
                            .unknownTaggedFields())
                    .orElseThrow(() -> new LastingException("you lack the right Alter on the cluster, or broker "
                            + leaderId + " runs Kafka or a release up to 1.2.0"));
            if (report.refusal().isPresent()) {
                String message = "cannot look at " + partition + ": "
                        + report.refusal().get().reason();
                throw report.refusal().get().mayPass() ? new IOException(message) : new LastingException(message);
            }
            return report;
        });
    }

    private static int leaderOf(BrokerCalls brokers, TopicPartition partition) throws IOException {
        var known = Topics.partitions(Topics.named(brokers, List.of(partition.topic())))
                .get(partition);
        if (known == null) {
            throw new LastingException(
                    "there is no partition " + partition + ", or you lack the right Describe on its topic");
        }
        return known.leaderId();
    }
}
