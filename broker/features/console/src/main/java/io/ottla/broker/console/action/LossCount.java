package io.ottla.broker.console.action;

import io.ottla.broker.bin.undelete.Fate;
import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.peer.client.ClientClock;
import io.ottla.broker.peer.client.ClusterClient;
import io.ottla.broker.peer.client.KnownRights;
import io.ottla.broker.peer.client.SkippedAnswerException;
import io.ottla.broker.provision.RetentionPreview;
import io.ottla.broker.provision.loss.Emptying;
import io.ottla.broker.provision.loss.RecordLoss;
import io.ottla.broker.text.json.JsonObject;
import io.ottla.controller.image.ConfigResource;
import io.ottla.wire.io.ApiMessage;
import java.io.IOException;
import java.time.ZoneId;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Counts the records that a change deletes, within the memory of one request. The parts whose answers are too large
 * count as unknown, such as the idle groups of a broker that has 100,000.
 */
record LossCount(ClusterClient client) {
    /** The field of a preview that has the result. */
    static final String FIELD = "loss";

    /** Holds about 20,000 groups or partitions. */
    private static final int ANSWER_BYTES_MAX = 1 << 20;

    /** @param value null to remove the setting. The result is empty unless a retention becomes stricter */
    Optional<JsonObject> ofSetting(ConfigResource resource, String key, String value) throws IOException {
        Optional<RetentionPreview.Told> told;
        try {
            told = new RetentionPreview(new Bounded(client), ClientClock.REAL.nowMs())
                    .of(
                            resource,
                            value == null ? Map.of() : Map.of(key, value),
                            value == null ? Set.of(key) : Set.of());
        } catch (SkippedAnswerException tooManyPartitions) {
            told = Optional.of(told(RecordLoss.unknown(RecordLoss.Doubt.EXTENT)));
        }
        return told.isEmpty() ? Optional.empty() : Optional.of(toJson(told.get(), Fate.Cause.RETENTION, resource));
    }

    JsonObject of(Emptying emptying) throws IOException {
        RecordLoss loss;
        try {
            loss = emptying.loss(new Bounded(client));
        } catch (SkippedAnswerException tooManyPartitions) {
            loss = RecordLoss.unknown(RecordLoss.Doubt.EXTENT);
        }
        return toJson(told(loss), Fate.Cause.EMPTYING, ConfigResource.topic(emptying.topic()));
    }

    private static RetentionPreview.Told told(RecordLoss loss) {
        return new RetentionPreview.Told(loss, loss.text("This", ZoneId.systemDefault()));
    }

    private JsonObject toJson(RetentionPreview.Told told, Fate.Cause cause, ConfigResource resource)
            throws IOException {
        JsonObject json = new JsonObject().put("none", told.loss().isNone()).put("text", told.text());
        if (told.loss().isNone()) {
            return json;
        }
        Fate fate = resource.type() == ConfigResource.Type.TOPIC
                ? Fate.of(client, cause, List.of(resource.name())).get(resource.name())
                : Fate.ofDefault(client);
        return json.put("fate", fate.toJson());
    }

    private record Bounded(ClusterClient client) implements BrokerCalls {
        @Override
        public ApiMessage send(int brokerId, Call call) throws IOException {
            return client.skippingAnswersAbove(ANSWER_BYTES_MAX).send(brokerId, call);
        }

        @Override
        public <R> Round<R> visitEach(Collection<Integer> brokerIds, Visit<R> visit) {
            return client.visitEach(brokerIds, visit);
        }

        @Override
        public KnownRights rights() {
            return client.rights();
        }
    }
}
