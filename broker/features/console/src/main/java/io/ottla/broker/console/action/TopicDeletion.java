package io.ottla.broker.console.action;

import io.ottla.broker.bin.undelete.Bypass;
import io.ottla.broker.bin.undelete.Fate;
import io.ottla.broker.console.request.Fields;
import io.ottla.broker.console.request.Refusal;
import io.ottla.broker.peer.client.ClientClock;
import io.ottla.broker.peer.client.ClusterClient;
import io.ottla.broker.peer.client.LedPartition;
import io.ottla.broker.peer.client.PartitionReads;
import io.ottla.broker.peer.client.Patience;
import io.ottla.broker.peer.client.Reply;
import io.ottla.broker.peer.client.Topics;
import io.ottla.broker.text.json.JsonObject;
import io.ottla.controller.access.Operation;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.message.MetadataResponse.MetadataResponseTopic;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Deletes a topic by its id, so that a later topic of the same name stays. A user who confirms the loss of messages
 * also gives up those that arrive meanwhile, or a busy topic could never be deleted. A user who was shown none has
 * agreed to lose none.
 */
record TopicDeletion(ClusterClient client, String name) implements Action {
    private static final int TIMEOUT_MS = 10_000;
    private static final String SKIP_BIN = "skipBin";
    private static final String FATE = "fate";

    @Override
    public JsonObject preview(Fields wish) throws IOException, Refusal {
        wish.allow(SKIP_BIN);
        JsonObject plan = lossOf(deletable()).toJson();
        if (skipsBin(wish)) {
            turnBinOff(true);
            return plan.put(SKIP_BIN, true).put(FATE, Fate.SKIPS_BIN.toJson());
        }
        return plan.put(
                FATE,
                Fate.of(client, Fate.Cause.DELETION, List.of(name)).get(name).toJson());
    }

    @Override
    public boolean isUndoneBy(Supplier<Declarations> declared, Fields wish) {
        return declared.get().topics().contains(name);
    }

    @Override
    public JsonObject apply(Fields plan) throws IOException, Refusal {
        if (!name.equals(plan.textOrNull("topic"))) {
            throw Refusal.wrong("the body must be the response to a preview for topic " + name);
        }
        plan.allow("topic", "id", "partitionCount", "recordCount", SKIP_BIN, FATE, Actions.APPLIED, Actions.DECLARED);
        MetadataResponseTopic topic = deletable();
        if (!plan.text("id").equals(topic.topicId().toString())) {
            throw outdated("the topic was created again");
        }
        Loss loss = lossOf(topic);
        boolean wasEmpty = plan.has("recordCount") && plan.number("recordCount", 0, Long.MAX_VALUE) == 0;
        if (wasEmpty && loss.recordCount() != 0) {
            throw outdated("the topic was empty, and may have messages now");
        }
        List<String> turnedOff = skipsBin(plan) ? turnBinOff(false) : List.of();
        try {
            awaitBinOff(turnedOff);
            Refusal.check(title(), Topics.delete(client, topic.topicId(), TIMEOUT_MS));
        } catch (IOException | Refusal failure) {
            new Bypass(client).turnOnFor(turnedOff);
            throw failure;
        }
        if (!skipsBin(plan)) {
            return loss.toJson();
        }
        erase(topic.topicId());
        return loss.toJson().put(SKIP_BIN, true);
    }

    private void erase(Uuid topicId) throws Refusal {
        String unfinished = "the topic is deleted, but its records may still be on a disk: ";
        try {
            new Bypass(client).erase(List.of(name), List.of(topicId), new Patience(ClientClock.REAL, TIMEOUT_MS));
        } catch (IOException behind) {
            throw Refusal.unavailable(unfinished + behind.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw Refusal.unavailable(unfinished + "the broker stops");
        }
    }

    private static boolean skipsBin(Fields fields) throws Refusal {
        return fields.has(SKIP_BIN) && fields.flag(SKIP_BIN);
    }

    /** Returns the topic's name, or nothing if it has no bin anyway. */
    private List<String> turnBinOff(boolean validateOnly) throws IOException, Refusal {
        Bypass bypass = new Bypass(client);
        List<String> wasOn = bypass.neededFor(List.of(name));
        if (!wasOn.isEmpty()) {
            new Operator(client).topic(name, Operation.DESCRIBE_CONFIGS, "see the settings of");
        }
        for (Reply<Void> reply : bypass.turnOffFor(wasOn, validateOnly).values()) {
            Refusal.check("cannot turn the bin off for " + title(), reply);
        }
        return wasOn;
    }

    private void awaitBinOff(List<String> names) throws Refusal {
        if (names.isEmpty()) {
            return;
        }
        try {
            new Patience(ClientClock.REAL, TIMEOUT_MS).insist(() -> {
                for (var broker : Topics.none(client).brokers()) {
                    if (!Bypass.isOffAt(client.preferring(broker.nodeId()), names)) {
                        throw new IOException("broker " + broker.nodeId() + " does not show that the bin is off");
                    }
                }
            });
        } catch (IOException behind) {
            throw Refusal.unavailable("nothing was deleted: " + behind.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw Refusal.unavailable("nothing was deleted, because the broker stops");
        }
    }

    private static Refusal outdated(String cause) {
        return new Refusal(Refusal.CONFLICT, "nothing was deleted, because " + cause + ": make a new preview");
    }

    private MetadataResponseTopic deletable() throws IOException, Refusal {
        return new Operator(client).topic(name, Operation.DELETE, "delete");
    }

    /** @param recordCount by the offsets, so too high after a compaction; -1 if a partition does not tell its own */
    private record Loss(MetadataResponseTopic topic, long recordCount) {
        JsonObject toJson() {
            return new JsonObject()
                    .put("topic", topic.name())
                    .put("id", topic.topicId().toString())
                    .put("partitionCount", topic.partitions().size())
                    .putKnown("recordCount", recordCount);
        }
    }

    /** A partition without a leader makes the count unknown. Its topic must be deletable too. */
    private Loss lossOf(MetadataResponseTopic topic) throws IOException {
        Map<Integer, List<TopicPartition>> leaders = LedPartition.byLeader(LedPartition.allOf(topic));
        Map<TopicPartition, Long> starts = PartitionReads.offsets(client, leaders, PartitionReads.EARLIEST);
        Map<TopicPartition, Long> ends = PartitionReads.offsets(client, leaders, PartitionReads.LATEST);
        boolean areAllKnown =
                Math.min(starts.size(), ends.size()) == topic.partitions().size();
        return new Loss(topic, areAllKnown ? sum(ends) - sum(starts) : -1);
    }

    private static long sum(Map<TopicPartition, Long> offsets) {
        return offsets.values().stream().mapToLong(Long::longValue).sum();
    }

    private String title() {
        return "topic " + name;
    }
}
