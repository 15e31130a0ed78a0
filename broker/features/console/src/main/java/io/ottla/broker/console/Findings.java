package io.ottla.broker.console;

import io.ottla.broker.api.sign.Sign;
import io.ottla.broker.api.sign.Viewer;
import io.ottla.broker.data.follow.KeptOffsets;
import io.ottla.broker.data.repair.ReplicaStatus;
import io.ottla.broker.text.json.JsonObject;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** The faults that this broker has found on its disks, in its memory and in its bucket, and its repairs. Immutable. */
public record Findings(boolean isDiskHanging, List<ReplicaStatus> replicas, List<KeptOffsets> kept, List<Sign> signs) {
    static final Findings NONE = new Findings(false, List.of(), List.of(), List.of());

    private static final int ROWS_MAX = 20;

    /** Reads the findings inside the process. Any thread may do so, and none waits for a disk. */
    public record Source(
            BooleanSupplier isDiskHanging,
            Supplier<List<ReplicaStatus>> replicas,
            Supplier<List<KeptOffsets>> kept,
            Optional<Tiers> tiers,
            Supplier<List<Sign>> signs) {
        /** Returns the findings that a viewer may see. */
        Findings shownTo(Viewer viewer) {
            return new Findings(
                    isDiskHanging.getAsBoolean(),
                    replicas.get().stream()
                            .filter(one ->
                                    viewer.seesTopic().test(one.partition().topic()))
                            .toList(),
                    kept.get().stream()
                            .filter(one ->
                                    viewer.seesTopic().test(one.partition().topic()))
                            .toList(),
                    Sign.shown(signs.get(), viewer));
        }

        boolean isTiered(String topic) {
            return tiers.isPresent() && tiers.get().isTiered().test(topic);
        }
    }

    long count(ReplicaStatus.State state) {
        return replicas.stream().filter(replica -> replica.state() == state).count();
    }

    /** Lists the most urgent rows, and counts all. */
    JsonObject toJson() {
        Comparator<KeptOffsets> byLoss =
                Comparator.comparingLong(KeptOffsets::committed).reversed().thenComparing(KeptOffsets::partition);
        return new JsonObject()
                .put("diskHanging", isDiskHanging)
                .put("replicaCount", replicas.size())
                .put("replicas", first(replicas, Comparator.comparing(ReplicaStatus::state)), Findings::replicaRow)
                .put("keptCount", kept.size())
                .put("kept", first(kept, byLoss), Findings::keptRow);
    }

    private static <T> List<T> first(List<T> rows, Comparator<T> order) {
        return rows.stream().sorted(order).limit(ROWS_MAX).toList();
    }

    private static JsonObject replicaRow(ReplicaStatus replica) {
        return new JsonObject()
                .put("topic", replica.partition().topic())
                .put("partition", replica.partition().partition())
                .put("state", replica.state().name().toLowerCase(Locale.ROOT))
                .put("since", replica.sinceMs())
                .put(
                        "damage",
                        replica.damage(),
                        range -> new JsonObject()
                                .put("first", range.fromOffset())
                                .put("last", range.toOffset() - 1));
    }

    private static JsonObject keptRow(KeptOffsets offsets) {
        return new JsonObject()
                .put("topic", offsets.partition().topic())
                .put("partition", offsets.partition().partition())
                .put("committed", offsets.committed())
                .put("unconfirmed", offsets.unconfirmed());
    }
}
