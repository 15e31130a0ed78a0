package io.ottla.broker.cli.balance;

import io.ottla.broker.control.balance.Snapshot;
import io.ottla.broker.text.json.JsonObject;
import io.ottla.controller.balance.Layout;
import io.ottla.controller.balance.Move;
import java.util.List;

/**
 * The moves that a command has shown or made.
 *
 * @param before the cluster before these moves, with its traffic if that has counted
 */
public record Plan(State state, Snapshot before, List<Move> moves, Traffic.Kind traffic) {
    /** How far the moves are. */
    public enum State {
        PLANNED("planned"),
        MOVING("moving"),
        DONE("done");

        private final String word;

        State(String word) {
            this.word = word;
        }
    }

    public JsonObject toJson() {
        return new JsonObject()
                .put("state", state.word)
                .put("bytesToCopy", Move.bytesToCopy(moves))
                .put("unspread", before.layout().after(moves).crowded().size())
                .put("traffic", traffic.word())
                .put("hotPartitions", TrafficNotes.hotPartitions(before.layout()), Plan::hotPartition)
                .put("moves", moves, Plan::move)
                .put("brokers", PlanReport.brokers(before, moves), broker -> broker);
    }

    private static JsonObject hotPartition(Layout.Partition partition) {
        return new JsonObject()
                .put("topic", partition.name().topic())
                .put("partition", partition.name().partition())
                .put("bytesPerSecond", partition.bytesPerSecond());
    }

    private static JsonObject move(Move move) {
        return new JsonObject()
                .put("topic", move.partition().topic())
                .put("partition", move.partition().partition())
                .putNumbers("from", move.from())
                .putNumbers("to", move.to())
                .put("bytes", move.bytes());
    }
}
