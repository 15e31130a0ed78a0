package io.ottla.broker.bin.undelete;

import io.ottla.broker.api.topic.RestoreField;
import io.ottla.broker.bin.field.BinField;
import io.ottla.broker.bin.field.Copy;
import io.ottla.broker.bin.field.Holding;
import io.ottla.broker.bin.field.Offsets;
import io.ottla.broker.bin.field.Origin;
import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.peer.client.ClientClock;
import io.ottla.broker.peer.client.Configs;
import io.ottla.broker.peer.client.LastingException;
import io.ottla.broker.peer.client.Patience;
import io.ottla.broker.peer.client.Topics;
import io.ottla.broker.text.Words;
import io.ottla.controller.configdef.TopicMirror;
import io.ottla.controller.decide.Ids;
import io.ottla.controller.decide.RestoreTopic;
import io.ottla.controller.image.ConfigResource;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.message.CreateTopicsRequest;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/**
 * Brings records back from the bin. For one thread.
 *
 * <ol>
 *   <li>The groups get their offsets, before running consumers can find the topic.
 *   <li>The topic is created, closed to producers. Its brokers adopt the logs in their bins. If a chosen log has
 *       vanished, the controller elects the best of the other logs.
 *   <li>The transactions that are open in these logs get their markers.
 *   <li>The topic opens, and the bins give up the copies that are left.
 * </ol>
 *
 * <p>An undelete that is interrupted is finished by the next one for that name.
 *
 * @param patienceMs for how long a step is tried again
 */
public record Undelete(BrokerCalls brokers, ClientClock clock, RandomGenerator random, long patienceMs) {
    /** Followers may have to copy the records before the topic can open. */
    public static final long USUAL_PATIENCE_MS = 5 * 60_000;

    private static final int CONTROLLER_TIMEOUT_MS = 20_000;

    /** A broker moves a deleted topic to its bin a moment after the response to the deletion. */
    private static final long INTAKE_MS = 2_000;

    /** Changes nothing. */
    public Plan plan(Wish wish) throws IOException, InterruptedException {
        Plan plan = ask(() -> new Planner(Bins.of(brokers).required(), wish).plan());
        if (!plan.remarks().losses().isEmpty()
                && Math.abs(clock.nowMs() - plan.source().createdMs()) < INTAKE_MS) {
            clock.sleep(INTAKE_MS);
            return plan(wish);
        }
        if (!plan.isBegun()) {
            ask(() -> create(plan, Ids.random(random), true));
        }
        return plan;
    }

    /** Returns notes for the user. */
    public List<String> run(Plan plan) throws IOException, InterruptedException {
        Map<Integer, Offsets> planned = new TreeMap<>();
        plan.choices().forEach(choice -> planned.put(choice.partition(), choice.offsets()));
        if (!plan.isBegun()) {
            Uuid topicId = Ids.random(random);
            insist(() -> new GroupReturn(Bins.of(brokers))
                    .store(plan.offsets(), plan.name(), topicId, each(planned, Offsets::end)));
            insist(() -> holdCopies(plan));
            ask(() -> create(plan, topicId, false));
        }
        try {
            return finish(plan, planned);
        } catch (IOException unfinished) {
            throw new LastingException("the topic " + plan.name() + " is not open to producers yet: "
                    + unfinished.getMessage() + ". Repeat the undelete to finish it");
        }
    }

    /** Checks that the planned leaders still have their copies, and makes them keep these. */
    private void holdCopies(Plan plan) throws IOException {
        Map<Integer, List<Choice>> byLeader = plan.choices().stream()
                .collect(Collectors.groupingBy(
                        choice -> choice.replicas().getFirst(), TreeMap::new, Collectors.toList()));
        for (var led : byLeader.entrySet()) {
            List<Integer> empty = led.getValue().stream()
                    .filter(choice -> choice.offsets().count() == 0)
                    .map(Choice::partition)
                    .toList();
            Map<Integer, Offsets> held = new BinField(brokers, led.getKey())
                    .hold(plan.origin(), empty).stream()
                            .flatMap(inspection -> inspection.copies().stream())
                            .collect(Collectors.toMap(copy -> copy.partition().index(), Copy::offsets));
            for (Choice choice : led.getValue()) {
                if (choice.offsets().count() > 0
                        && held.getOrDefault(choice.partition(), Offsets.NONE).end()
                                < choice.offsets().end()) {
                    throw new LastingException("broker " + led.getKey() + " has just given up its copy of partition "
                            + choice.partition() + ". Nothing was changed; repeat the undelete");
                }
            }
        }
    }

    private List<String> finish(Plan plan, Map<Integer, Offsets> planned) throws IOException, InterruptedException {
        List<String> notes = new ArrayList<>();
        Map<Integer, Long> ends = ask(() -> logsOf(plan).commit(each(planned, Offsets::first)));
        Map<Integer, Long> expected = plan.isBegun() ? ask(() -> leftBehind(plan, ends)) : each(planned, Offsets::end);
        new TreeMap<>(expected).forEach((partition, end) -> {
            if (ends.get(partition) < end) {
                notes.add("partition " + partition + " ends at offset " + ends.get(partition) + " and not at " + end
                        + ", since a bin has lost records meanwhile. Repeat the undelete to get the copies that"
                        + " 'ottla bin list' still shows");
            }
        });
        int unknown = ask(() -> {
            RestoredLogs logs = logsOf(plan);
            return new TransactionEnds(Bins.of(brokers), plan.source(), logs).run(logs.commit(Map.of()), clock.nowMs());
        });
        if (unknown > 0) {
            notes.add("aborted " + Words.some(unknown, "open transaction") + " whose end the cluster no longer knows");
        }
        insist(() -> new GroupReturn(Bins.of(brokers))
                .store(plan.offsets(), plan.name(), logsOf(plan).topicId(), ends));
        insist(() -> open(plan));
        Map<Integer, Offsets> restored = new TreeMap<>(planned);
        restored.entrySet()
                .removeIf(each -> ends.get(each.getKey()) < each.getValue().end());
        purgeCopies(plan.origin(), restored);
        return notes;
    }

    /** The plan of an interrupted undelete is gone. Returns the end of the bins' records for each partition that got none. */
    private Map<Integer, Long> leftBehind(Plan plan, Map<Integer, Long> ends) throws IOException {
        return Bins.of(brokers).contents().values().stream()
                .flatMap(bin -> bin.holdings().stream())
                .filter(holding -> holding.origin().equals(plan.origin())
                        && holding.offsets().count() > 0
                        && ends.getOrDefault(holding.partition(), -1L) == 0)
                .collect(Collectors.toMap(
                        Holding::partition, holding -> holding.offsets().end(), Math::max));
    }

    private RestoredLogs logsOf(Plan plan) throws IOException {
        return RestoredLogs.of(brokers, plan.name());
    }

    private static Map<Integer, Long> each(Map<Integer, Offsets> planned, ToLongFunction<Offsets> which) {
        return planned.entrySet().stream()
                .collect(Collectors.toMap(Map.Entry::getKey, each -> which.applyAsLong(each.getValue())));
    }

    /** May be repeated, since it also accepts the topic of an attempt whose response was lost. */
    private Uuid create(Plan plan, Uuid topicId, boolean validateOnly) throws IOException {
        Map<String, String> settings = new TreeMap<>(plan.settings());
        settings.putAll(plan.source().keysFor(TopicMirror.State.PROMOTING));
        var assignments = plan.choices().stream()
                .map(choice -> new CreateTopicsRequest.CreatableReplicaAssignment()
                        .partitionIndex(choice.partition())
                        .brokerIds(choice.replicas()));
        var topic =
                new Topics.NewTopic(plan.name(), -1, -1, settings).toMessage().assignments(assignments.toList());
        var request =
                new RestoreField(new RestoreTopic.Origin(topicId, plan.source().firstEpoch(), 0), -1).requestFor(topic);
        var reply = Topics.create(brokers, request.validateOnly(validateOnly).timeoutMs(CONTROLLER_TIMEOUT_MS));
        if (reply.error() == ErrorCode.TOPIC_ALREADY_EXISTS
                && !validateOnly
                && logsOf(plan).topicId().equals(topicId)) {
            return topicId;
        }
        if (reply.error() == ErrorCode.INVALID_REQUEST && reply.reason().contains("numPartitions")) {
            throw new LastingException(
                    "the active controller cannot undelete topics; run this version of Ottla on all nodes");
        }
        if (reply.error() == ErrorCode.BROKER_NOT_AVAILABLE) {
            throw new IOException(reply.reason());
        }
        LastingException.check("create the topic " + plan.name(), reply);
        return topicId;
    }

    private void open(Plan plan) throws IOException {
        var edits = Configs.setting(plan.source().keysFor(TopicMirror.State.PROMOTED));
        LastingException.check(
                "open the topic " + plan.name() + " for producers",
                Configs.change(brokers, ConfigResource.topic(plan.name()), edits, false));
    }

    private void purgeCopies(Origin origin, Map<Integer, Offsets> restored) {
        try {
            for (BinField field : Bins.of(brokers).fields()) {
                field.purgeRestored(origin, restored);
            }
        } catch (IOException unreached) {
            // The copies expire by themselves.
        }
    }

    private <R> R ask(Patience.Step<R> step) throws IOException, InterruptedException {
        return new Patience(clock, patienceMs).askBeyondTimeout(step);
    }

    private void insist(Patience.Action action) throws IOException, InterruptedException {
        ask(() -> {
            action.run();
            return true;
        });
    }
}
