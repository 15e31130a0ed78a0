package io.ottla.broker.cli.listing;

import io.ottla.broker.peer.client.GroupMembers;
import io.ottla.broker.peer.client.GroupOffsets;
import io.ottla.broker.peer.client.Groups;
import io.ottla.broker.status.Finding;
import io.ottla.broker.status.Kind;
import io.ottla.broker.status.Level;
import io.ottla.broker.status.print.StatusJson;
import io.ottla.broker.text.Words;
import io.ottla.broker.text.json.JsonObject;
import io.ottla.broker.text.terminal.Colour;
import io.ottla.broker.text.terminal.Table;
import io.ottla.storage.TopicPartition;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** A group with its offsets, as JSON and in tables. A negative number is unknown. */
public record GroupReport(
        GroupListing.Found found, List<GroupMembers.Member> members, List<Position> positions, Judgement judgement) {

    public record Position(TopicPartition partition, long offset, long endOffset, long lag) {}

    static GroupReport of(
            GroupListing.Found found,
            List<GroupMembers.Member> members,
            Map<TopicPartition, GroupOffsets.Row> offsets,
            Map<TopicPartition, Long> ends) {
        List<Position> positions = new ArrayList<>();
        offsets.forEach((partition, row) -> {
            long next = row.offset().next();
            long end = ends.getOrDefault(partition, -1L);
            long unread = next < 0 || end < 0 ? -1 : Math.max(0, end - next);
            positions.add(new Position(partition, next, end, found.group().isShare() ? row.lag() : unread));
        });
        return new GroupReport(found, members, positions, Judgement.NONE);
    }

    GroupReport with(Judgement made) {
        return new GroupReport(found, members, positions, made);
    }

    String id() {
        return found.group().id();
    }

    /** The partitions with an offset. */
    List<Position> begun() {
        return positions.stream().filter(position -> position.offset() >= 0).toList();
    }

    /** The sum of the lags in the partitions with an offset. It is unknown without any, and rather than a false 0. */
    long lag() {
        List<Position> begun = begun();
        long sum = begun.stream().mapToLong(Position::lag).sum();
        return begun.isEmpty()
                        || begun.stream().anyMatch(position -> position.lag() < 0)
                        || (sum == 0 && !judgement.isWhole())
                ? -1
                : sum;
    }

    private String lagText() {
        return (lag() < 0 || judgement.isWhole() ? "" : "at least ") + TopicTables.known(lag());
    }

    private String ageText() {
        return judgement.lagMs().isEmpty()
                ? "-"
                : (judgement.hasAllAges() ? "" : "at least ")
                        + Words.span(judgement.lagMs().getAsLong());
    }

    /** Brokers before Kafka 3.8 name no type. */
    private static String typeOf(Groups.Listed group) {
        return group.type().isEmpty() ? "classic" : group.type().toLowerCase(Locale.ROOT);
    }

    static JsonObject head(GroupListing.Found found) {
        return new JsonObject()
                .put("name", found.group().id())
                .put("type", typeOf(found.group()))
                .put("state", found.group().state())
                .put("coordinator", found.coordinator());
    }

    public static JsonObject listJson(List<GroupReport> groups, Trends trends, StatusJson status) {
        return new JsonObject()
                .put(
                        "groups",
                        groups,
                        group -> group.summary(status)
                                .put("trend", trends.of(group.id()).orElse(null))
                                .put(
                                        "lagPerS",
                                        trends.lagPerS()
                                                .getOrDefault(group.id(), Double.NaN)
                                                .doubleValue()));
    }

    public static JsonObject detailsJson(List<GroupReport> groups) {
        return new JsonObject().put("groups", groups, group -> group.withDetails(head(group.found)));
    }

    /** For groups with a {@link Judgement}. */
    public static JsonObject detailsJson(List<GroupReport> groups, StatusJson status) {
        return new JsonObject().put("groups", groups, group -> group.withDetails(group.summary(status)));
    }

    private JsonObject withDetails(JsonObject json) {
        return json.put("members", members, GroupReport::json).put("offsets", positions, GroupReport::json);
    }

    private JsonObject summary(StatusJson status) {
        List<String> partial = new ArrayList<>();
        if (lag() >= 0 && !judgement.isWhole()) {
            partial.add("lag");
        }
        if (judgement.lagMs().isPresent() && !judgement.hasAllAges()) {
            partial.add("lagMs");
        }
        return head(found)
                .putKnown("lag", lag())
                .putKnown("lagMs", judgement.lagMs().orElse(-1))
                .putTexts("atLeast", partial)
                .put("findings", judgement.findings(), status::finding)
                .put("owner", judgement.owner().orElse(null));
    }

    private static JsonObject json(GroupMembers.Member member) {
        return new JsonObject()
                .put("id", member.id())
                .put("client", member.clientId())
                .put("host", member.host())
                .put("partitions", new TreeSet<>(member.partitions()), GroupReport::json);
    }

    private static JsonObject json(Position position) {
        return json(position.partition())
                .putKnown("offset", position.offset())
                .putKnown("endOffset", position.endOffset())
                .putKnown("lag", position.lag());
    }

    private static JsonObject json(TopicPartition name) {
        return new JsonObject().put("topic", name.topic()).put("partition", name.partition());
    }

    public static Table listTable(List<GroupReport> groups, Trends trends) {
        Table table = new Table("GROUP", "TYPE", "STATE", "LAG", "BEHIND BY", "TREND", "FINDINGS");
        for (GroupReport report : groups) {
            Groups.Listed group = report.found.group();
            List<Kind> kinds = report.judgement.findings().stream()
                    .map(Finding::kind)
                    .distinct()
                    .toList();
            table.add(
                    Optional.of(Colour.YELLOW).filter(_ -> kinds.stream().anyMatch(kind -> kind.level() != Level.NOTE)),
                    List.of(
                            group.id(),
                            typeOf(group),
                            group.state(),
                            report.lagText(),
                            report.ageText(),
                            trends.textOf(group.id()),
                            kinds.isEmpty() ? "-" : kinds.stream().map(Kind::id).collect(Collectors.joining(","))));
        }
        table.addColumnIfAny(
                "OWNER", groups.stream().map(report -> report.judgement.owner()).toList());
        return table;
    }

    public String title() {
        Groups.Listed group = found.group();
        return "Group " + group.id() + ", " + typeOf(group) + ", " + group.state() + ", "
                + Words.some(members.size(), "member") + (lag() < 0 ? "" : ", lag " + lagText())
                + judgement.owner().map(owner -> ", owner " + owner).orElse("");
    }

    /** Also has the assigned partitions in which the group has committed nothing. */
    public Table partitionTable() {
        Map<TopicPartition, Position> rows = new TreeMap<>();
        Map<TopicPartition, List<String>> readers = new HashMap<>();
        for (GroupMembers.Member member : members) {
            for (TopicPartition partition : member.partitions()) {
                rows.put(partition, new Position(partition, -1, -1, -1));
                readers.computeIfAbsent(partition, any -> new ArrayList<>())
                        .add(member.clientId() + " at " + hostOf(member));
            }
        }
        positions.forEach(position -> rows.put(position.partition(), position));
        Table table = new Table("TOPIC", "PARTITION", "OFFSET", "END OFFSET", "LAG", "READ BY");
        rows.forEach((name, position) -> table.add(
                Optional.empty(),
                List.of(
                        name.topic(),
                        name.partition(),
                        TopicTables.known(position.offset()),
                        TopicTables.known(position.endOffset()),
                        TopicTables.known(position.lag()),
                        String.join(", ", readers.getOrDefault(name, List.of("-"))))));
        return table;
    }

    public Table memberTable() {
        Table table = new Table("MEMBER", "CLIENT", "HOST", "PARTITIONS");
        members.forEach(member -> table.add(
                Optional.empty(),
                List.of(
                        member.id(),
                        member.clientId(),
                        hostOf(member),
                        member.partitions().size())));
        return table;
    }

    /** Brokers put a slash before the address. */
    private static String hostOf(GroupMembers.Member member) {
        return member.host().replaceFirst("^/", "");
    }
}
