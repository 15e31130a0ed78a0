package io.ottla.broker.status.print;

import static io.ottla.broker.text.Words.some;

import io.ottla.broker.status.ClusterState;
import io.ottla.broker.status.ClusterState.Broker;
import io.ottla.broker.status.ClusterState.Folder;
import io.ottla.broker.status.ClusterState.Partition;
import io.ottla.broker.status.Finding;
import io.ottla.broker.status.Gap;
import io.ottla.broker.status.Kind;
import io.ottla.broker.status.Level;
import io.ottla.broker.status.Quorum;
import io.ottla.broker.status.rule.Status;
import io.ottla.broker.status.rule.StopCheck;
import io.ottla.broker.text.ShellWord;
import io.ottla.broker.text.Words;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;

/** Writes a status for people: the verdict, an overview, the findings, and what was not seen. */
public record StatusText(CommandLines commands) {
    /** Further findings of the same kind get only their first line. Refused clients are exempt: each cause has its own remedy. */
    private static final int EXPLAINED_MAX = 10;

    public List<String> lines(Status status) {
        int more = status.problems().size() - 1;
        List<String> lines = new ArrayList<>();
        lines.add((status.level() == Level.GOOD ? "" : status.level() + ": ")
                + status.verdict()
                + (more > 0 ? " (and " + some(more, "more problem") + ")" : ""));
        lines.add("");
        lines.addAll(overview(status.state()));
        lines.addAll(WorkLines.of(status.state()));
        return withDetails(lines, status.findings(), status.state().gaps());
    }

    /** Each finding begins with an empty line. */
    public List<String> lines(List<Finding> findings) {
        return withDetails(List.of(), findings, List.of());
    }

    public List<String> lines(StopCheck check) {
        return withDetails(List.of(check.verdict()), check.obstacles(), check.gaps());
    }

    private List<String> withDetails(List<String> head, List<Finding> findings, List<Gap> gaps) {
        List<String> lines = new ArrayList<>(head);
        Map<Kind, Integer> counts = new EnumMap<>(Kind.class);
        for (Finding finding : findings) {
            int count = finding.kind() == Kind.CLIENT_REFUSED ? 1 : counts.merge(finding.kind(), 1, Integer::sum);
            if (count <= EXPLAINED_MAX + 1) {
                lines.add("");
            }
            lines.add(finding.kind().level() + " " + finding.kind().id() + ": " + finding.sentence());
            if (count > EXPLAINED_MAX) {
                continue;
            }
            finding.owner().ifPresent(owner -> lines.add("  Owner: " + owner));
            lines.add("  Cause: " + finding.cause());
            lines.add("  To do: " + finding.remedy());
            commands.of(finding.command()).ifPresent(command -> lines.add("    " + command));
            lines.add("  See:   " + finding.kind().manual());
        }
        if (!gaps.isEmpty()) {
            lines.add("");
            gaps.forEach(gap -> lines.add("Not seen: " + gap.sentence()));
        }
        return lines.stream()
                .map(line -> ShellWord.UNPRINTABLE.matcher(line).replaceAll("?"))
                .toList();
    }

    private static List<String> overview(ClusterState state) {
        return List.of(
                "  Brokers       " + state.runningIds().size() + " of "
                        + state.brokers().size() + " running"
                        + (state.racks().size() > 1 ? "; " + state.racks().size() + " racks" : ""),
                "  Controllers   " + state.quorum().map(StatusText::controllers).orElse("unknown"),
                "  Partitions    " + partitions(state),
                "  Disks         " + disks(state),
                "  Groups        " + groups(state),
                "  Transactions  " + transactions(state),
                "  Durability    " + durability(state));
    }

    private static String durability(ClusterState state) {
        return switch (state.durability().atRisk()) {
            case NOTHING ->
                state.topics().isEmpty()
                        ? "no topics yet"
                        : "a power failure of all nodes loses nothing that was acknowledged with acks=all";
            case RECORDS -> "a power failure of all nodes may lose the newest records of " + unflushed(state);
            case UNKNOWN -> "unknown, since not all topics and brokers were seen";
        };
    }

    /** Names the exceptions in a cluster that is meant to be durable. */
    private static String unflushed(ClusterState state) {
        List<String> topics = state.durability().unflushedTopics();
        List<Integer> brokers = state.durability().unflushedBrokers();
        String count = (state.durability().isComplete() ? "" : "at least ") + some(topics.size(), "topic");
        if (brokers.isEmpty()) {
            return count + ": " + Words.firstOf(topics.getFirst(), topics.size());
        }
        return brokers.containsAll(state.runningIds())
                ? count
                : count + ", by the default of " + Words.numbered("broker", brokers);
    }

    private static String controllers(Quorum quorum) {
        int all = quorum.voters().size();
        return quorum.isActive()
                ? (all - quorum.away().size()) + " of " + all + " caught up; controller " + quorum.activeId()
                        + " is active"
                : "none is active";
    }

    private static String partitions(ClusterState state) {
        List<Partition> all = state.partitions().toList();
        // Without an active controller, the metadata still counts on brokers that have ended.
        Set<Integer> running = state.runningIds();
        List<Partition> led =
                all.stream().filter(one -> running.contains(one.leader())).toList();
        long whole = led.stream()
                .filter(one -> one.behind().isEmpty() && running.containsAll(one.inSync()))
                .count();
        return String.format(
                Locale.ROOT, "%,d; %,d with a leader, %,d with all replicas in sync", all.size(), led.size(), whole);
    }

    private record Disk(Broker broker, Folder folder) {}

    private static String disks(ClusterState state) {
        return state.brokers().stream()
                .flatMap(broker ->
                        broker.folders().stream().filter(Folder::hasSize).map(one -> new Disk(broker, one)))
                .min(Comparator.comparingInt(disk -> disk.folder().freePercent()))
                .map(StatusText::fullest)
                .orElse("unknown");
    }

    private static String fullest(Disk disk) {
        OptionalLong fullInMs = disk.broker().fullInMs(disk.folder());
        return "the fullest has " + disk.folder().freePercent() + " % left"
                + (fullInMs.isEmpty() ? "" : ", for about " + Words.span(fullInMs.getAsLong()))
                + ": " + disk.folder().path() + " on broker " + disk.broker().id();
    }

    private static String groups(ClusterState state) {
        boolean isWhole = state.gaps().stream().noneMatch(gap -> gap.part() == Gap.Part.GROUPS)
                && state.partitions().allMatch(Partition::hasLeader)
                && state.groups().stream()
                        .allMatch(group -> group.readers().uncommitted().partitions() == 0);
        return state.groups().stream()
                .max(Comparator.comparingLong(ClusterState.Group::wholeLag))
                .map(most -> state.groups().size() + "; the largest " + (isWhole ? "" : "known ") + "lag is "
                        + some(most.wholeLag(), "record"))
                .orElse("none");
    }

    private static String transactions(ClusterState state) {
        return state.transactions().stream()
                .max(Comparator.comparingLong(ClusterState.Transaction::ageMs))
                .map(oldest -> state.transactions().size() + " open; the oldest for " + Words.span(oldest.ageMs()))
                .orElse("none open");
    }
}
