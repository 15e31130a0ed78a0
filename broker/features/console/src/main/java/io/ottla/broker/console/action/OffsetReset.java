package io.ottla.broker.console.action;

import io.ottla.broker.console.request.Fields;
import io.ottla.broker.console.request.Refusal;
import io.ottla.broker.peer.client.ClientClock;
import io.ottla.broker.peer.client.ClusterClient;
import io.ottla.broker.provision.offset.OffsetStep;
import io.ottla.broker.provision.offset.Reset;
import io.ottla.broker.provision.offset.ResetRisks;
import io.ottla.broker.provision.offset.ResetTarget;
import io.ottla.broker.text.json.JsonObject;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.io.Uuid;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Resets the offsets of a group without members. The preview turns a wish such as "latest" into offsets. Exactly these
 * are applied, whatever has been produced since.
 */
record OffsetReset(ClusterClient client, String groupId) implements Action {
    /** Leaves room for the field that each answer gets, and for the end of a line. */
    private static final int PLAN_BYTES_MAX = Fields.BYTES_MAX - 100;

    @Override
    public JsonObject preview(Fields wish) throws IOException, Refusal {
        wish.allow("to", "value", "topic", "partition");
        if (wish.has("partition") && !wish.has("topic")) {
            throw Refusal.wrong("a partition needs a topic");
        }
        var scope = new Reset.Scope(
                wish.has("topic") ? List.of(wish.text("topic")) : List.of(),
                wish.has("partition") ? Set.of(partitionIn(wish)) : Set.of());
        ResetTarget target = targetIn(wish);
        Reset reset = Reset.plan(client, groupId, scope, target);
        if (reset.steps().isEmpty()) {
            throw Refusal.wrong(
                    "group " + groupId + " has no offsets here: name a topic, and a place other than a shift");
        }
        JsonObject plan = reset.toJson();
        List<String> warnings = warningsOf(ResetRisks.of(reset, scope, target, ClientClock.REAL.nowMs()));
        if (!warnings.isEmpty()) {
            plan.putTexts("warnings", warnings);
        }
        if (plan.toBytes().length > PLAN_BYTES_MAX) {
            throw Refusal.wrong(
                    reset.steps().size() + " partitions are too many for one reset: name a topic or a partition");
        }
        return plan;
    }

    private static List<String> warningsOf(ResetRisks risks) {
        List<String> warnings = new ArrayList<>();
        if (risks.isToFutureTime()) {
            warnings.add("This time is in the future, so the group skips all records before it.");
        }
        if (!risks.lackingOffset().isEmpty()) {
            warnings.add("This offset is outside the log of " + named(risks.lackingOffset())
                    + ", where the group goes to the nearest end of the log.");
        }
        if (!risks.rewoundRepartitions().isEmpty()) {
            warnings.add("The application also rereads its own output in " + named(risks.rewoundRepartitions())
                    + ", and so processes those records twice. To avoid that, reset each input topic by its name.");
        }
        return warnings;
    }

    private static String named(List<TopicPartition> partitions) {
        return partitions.getFirst() + (partitions.size() > 1 ? " and " + (partitions.size() - 1) + " more" : "");
    }

    private static int partitionIn(Fields fields) throws Refusal {
        return (int) fields.number("partition", 0, Integer.MAX_VALUE);
    }

    private static ResetTarget targetIn(Fields wish) throws Refusal {
        return switch (wish.text("to")) {
            case "earliest" -> ResetTarget.EARLIEST;
            case "latest" -> ResetTarget.LATEST;
            case "time" -> new ResetTarget(ResetTarget.Kind.TIME, wish.number("value", 0, Long.MAX_VALUE));
            case "offset" -> new ResetTarget(ResetTarget.Kind.OFFSET, wish.number("value", 0, Long.MAX_VALUE));
            case "shift" ->
                new ResetTarget(ResetTarget.Kind.SHIFT, wish.number("value", -Long.MAX_VALUE, Long.MAX_VALUE));
            default -> throw Refusal.wrong("to must be earliest, latest, time, offset or shift");
        };
    }

    @Override
    public JsonObject apply(Fields plan) throws IOException, Refusal {
        return Reset.apply(client, groupId, List.copyOf(stepsIn(plan).values())).toJson();
    }

    private Map<TopicPartition, OffsetStep> stepsIn(Fields plan) throws Refusal {
        if (!groupId.equals(plan.textOrNull("group"))) {
            throw Refusal.wrong("the body must be the response to a preview for group " + groupId);
        }
        plan.allow("group", "offsets", "warnings", Actions.APPLIED);
        Map<TopicPartition, OffsetStep> steps = new TreeMap<>();
        for (Fields row : plan.objects("offsets")) {
            OffsetStep step = stepIn(row);
            if (steps.put(step.partition(), step) != null) {
                throw Refusal.wrong("offsets has " + step.partition() + " twice");
            }
        }
        return steps;
    }

    private static OffsetStep stepIn(Fields row) throws Refusal {
        row.allow("topic", "topicId", "partition", "from", "to", "lag");
        var partition = new TopicPartition(row.text("topic"), partitionIn(row));
        long from = row.has("from") ? row.number("from", 0, Long.MAX_VALUE) : OffsetStep.NO_OFFSET;
        try {
            return new OffsetStep(
                    partition, Uuid.parse(row.text("topicId")), from, row.number("to", 0, Long.MAX_VALUE));
        } catch (IllegalArgumentException e) {
            throw Refusal.wrong("topicId must be the one in the preview");
        }
    }
}
