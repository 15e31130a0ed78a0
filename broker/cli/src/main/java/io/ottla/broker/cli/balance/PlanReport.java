package io.ottla.broker.cli.balance;

import io.ottla.broker.control.balance.Snapshot;
import io.ottla.broker.text.json.JsonObject;
import io.ottla.controller.balance.Layout;
import io.ottla.controller.balance.Move;
import io.ottla.storage.TopicPartition;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** Describes moves, and the load of each broker and rack before and after them. */
final class PlanReport {
    private static final String ROW = "%-7s %-12s %-14s %-14s %-22s %s%s";
    private static final String TRAFFIC_COLUMN = "%-18s ";
    private static final List<String> UNITS = List.of("B", "kB", "MB", "GB", "TB", "PB", "EB");

    private record Load(int leaders, int replicas, long bytes, long bytesPerSecond) {
        static final Load NONE = new Load(0, 0, 0, 0);

        Load plus(Load other) {
            return new Load(
                    leaders + other.leaders,
                    replicas + other.replicas,
                    bytes + other.bytes,
                    bytesPerSecond + other.bytesPerSecond);
        }

        JsonObject toJson(boolean hasTraffic) {
            return new JsonObject()
                    .put("leaders", leaders)
                    .put("replicas", replicas)
                    .put("bytes", bytes)
                    .putKnown("bytesPerSecond", hasTraffic ? bytesPerSecond : -1);
        }
    }

    private final Map<Integer, Load> before;
    private final Map<Integer, Load> after;
    /** 0 unless the traffic counts. */
    private final long totalBytesPerSecond;

    private PlanReport(Snapshot now, List<Move> moves) {
        totalBytesPerSecond = now.layout().bytesPerSecond();
        Map<TopicPartition, Integer> leaders = new HashMap<>();
        now.states().forEach((name, state) -> leaders.put(name, state.leaderId()));
        before = loads(now.layout(), leaders);
        moves.forEach(move -> leaders.put(move.partition(), move.to().getFirst()));
        after = loads(now.layout().after(moves), leaders);
    }

    static List<String> lines(Snapshot now, List<Move> moves) {
        List<String> lines = new ArrayList<>();
        for (Move move : moves) {
            lines.add(move.partition() + ": " + change(move.from(), move.to()) + ", "
                    + (move.added().isEmpty() ? "led by " + move.to().getFirst() : size(move.bytes())));
        }
        lines.addAll(new PlanReport(now, moves).table(now));
        lines.add(
                moves.isEmpty()
                        ? "Nothing to do."
                        : "Partitions to change: " + moves.size() + ". Replicas to copy: " + Move.replicasToCopy(moves)
                                + ", with " + size(Move.bytesToCopy(moves)) + ".");
        return lines;
    }

    static List<JsonObject> brokers(Snapshot now, List<Move> moves) {
        PlanReport report = new PlanReport(now, moves);
        return now.layout().brokers().stream()
                .map(broker -> new JsonObject()
                        .put("id", broker.id())
                        .put("rack", broker.rack().orElse(null))
                        .put("running", !now.absent().contains(broker.id()))
                        .putKnown("roomBytes", broker.roomBytes())
                        .put(
                                "before",
                                report.before
                                        .getOrDefault(broker.id(), Load.NONE)
                                        .toJson(report.hasTraffic()))
                        .put(
                                "after",
                                report.after
                                        .getOrDefault(broker.id(), Load.NONE)
                                        .toJson(report.hasTraffic())))
                .toList();
    }

    private boolean hasTraffic() {
        return totalBytesPerSecond > 0;
    }

    private String trafficCell(String text) {
        return hasTraffic() ? TRAFFIC_COLUMN.formatted(text) : "";
    }

    private List<String> table(Snapshot now) {
        List<String> rows = new ArrayList<>();
        rows.add(ROW.formatted("broker", "rack", "leaders", "replicas", "bytes", trafficCell("traffic"), "room"));
        Map<String, List<Integer>> racks = new TreeMap<>();
        for (Layout.Broker broker : now.layout().brokers()) {
            String closed = now.absent().contains(broker.id()) ? "not running" : "cordoned";
            rows.add(row(
                    Integer.toString(broker.id()),
                    broker.rack().orElse("-"),
                    List.of(broker.id()),
                    broker.roomBytes() < 0 ? closed : size(broker.roomBytes())));
            broker.rack()
                    .ifPresent(rack -> racks.computeIfAbsent(rack, unused -> new ArrayList<>())
                            .add(broker.id()));
        }
        racks.forEach((rack, ids) -> rows.add(row("all", rack, ids, "")));
        return rows;
    }

    private String row(String name, String rack, List<Integer> ids, String room) {
        Load old = ids.stream().map(id -> before.getOrDefault(id, Load.NONE)).reduce(Load.NONE, Load::plus);
        Load planned = ids.stream().map(id -> after.getOrDefault(id, Load.NONE)).reduce(Load.NONE, Load::plus);
        return ROW.formatted(
                        name,
                        rack,
                        change(old.leaders(), planned.leaders()),
                        change(old.replicas(), planned.replicas()),
                        change(size(old.bytes()), size(planned.bytes())),
                        trafficCell(change(
                                share(old.bytesPerSecond(), totalBytesPerSecond),
                                share(planned.bytesPerSecond(), totalBytesPerSecond))),
                        room)
                .stripTrailing();
    }

    private static Map<Integer, Load> loads(Layout layout, Map<TopicPartition, Integer> leaders) {
        Map<Integer, Load> loads = new HashMap<>();
        for (Layout.Partition partition : layout.partitions()) {
            for (int id : partition.replicas()) {
                int leads = leaders.get(partition.name()) == id ? 1 : 0;
                loads.merge(id, new Load(leads, 1, partition.bytes(), leads * partition.bytesPerSecond()), Load::plus);
            }
        }
        return loads;
    }

    private static String change(Object old, Object planned) {
        return old.equals(planned) ? old.toString() : old + " -> " + planned;
    }

    /** Such as "35.0 %". */
    static String share(long part, long total) {
        return String.format(Locale.ROOT, "%.1f %%", 100.0 * part / Math.max(1, total));
    }

    static String size(long bytes) {
        int unit = (Long.toString(bytes).length() - 1) / 3;
        return String.format(
                Locale.ROOT, unit == 0 ? "%.0f %s" : "%.1f %s", bytes / Math.pow(1000, unit), UNITS.get(unit));
    }
}
