package io.ottla.broker.peer.client;

import io.ottla.controller.image.ClientQuotasImage.Entity;
import io.ottla.controller.image.ClientQuotasImage.Part;
import io.ottla.wire.message.AlterClientQuotasRequest;
import io.ottla.wire.message.AlterClientQuotasRequest.OpData;
import io.ottla.wire.message.AlterClientQuotasResponse;
import io.ottla.wire.message.DescribeClientQuotasRequest;
import io.ottla.wire.message.DescribeClientQuotasResponse;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** Reads and changes the quotas of users, client ids and addresses. Keys are those of the protocol. */
public final class Quotas {
    private static final int ENTITIES_OF_REQUEST_MAX = 1_000;

    private Quotas() {}

    /** The limits to set for an entity, and the keys to remove. Its other quotas stay. */
    public record Change(Entity entity, Map<String, Double> limits, Set<String> removedKeys) {
        private AlterClientQuotasRequest.EntryData toMessage() {
            List<OpData> ops = new ArrayList<>();
            limits.forEach((key, limit) -> ops.add(new OpData().key(key).value(limit)));
            removedKeys.forEach(key -> ops.add(new OpData().key(key).remove(true)));
            var parts = entity.parts().stream()
                    .map(part -> new AlterClientQuotasRequest.EntityData()
                            .entityType(part.type())
                            .entityName(part.name().orElse(null)));
            return new AlterClientQuotasRequest.EntryData()
                    .entity(parts.toList())
                    .ops(ops);
        }
    }

    /** The entity of a user, with any client id. */
    public static Entity ofUser(String name) {
        return new Entity(List.of(part(Part.USER, name)));
    }

    /** The map is empty after an error. */
    public static Reply<SortedMap<Entity, Map<String, Double>>> all(BrokerCalls brokers) throws IOException {
        var answer =
                brokers.ask(BrokerCalls.ANY, new DescribeClientQuotasRequest(), DescribeClientQuotasResponse.class);
        List<DescribeClientQuotasResponse.EntryData> entries = Objects.requireNonNullElse(answer.entries(), List.of());
        SortedMap<Entity, Map<String, Double>> all = new TreeMap<>();
        for (var entry : entries) {
            Map<String, Double> limits = new TreeMap<>();
            entry.values().forEach(each -> limits.put(each.key(), each.value()));
            var parts = entry.entity().stream().map(each -> part(each.entityType(), each.entityName()));
            all.put(new Entity(parts.toList()), limits);
        }
        return Reply.of(all, answer.errorCode(), answer.errorMessage());
    }

    /** Makes the changes, or only checks them. Each entity may occur once. */
    public static Map<Entity, Reply<Void>> change(BrokerCalls brokers, List<Change> changes, boolean validateOnly)
            throws IOException {
        Map<Entity, Reply<Void>> replies = new LinkedHashMap<>();
        for (List<Change> some : Parts.ofAtMost(ENTITIES_OF_REQUEST_MAX, changes)) {
            var request = new AlterClientQuotasRequest()
                    .entries(some.stream().map(Change::toMessage).toList())
                    .validateOnly(validateOnly);
            var answer = brokers.askOnce(BrokerCalls.ANY, request, AlterClientQuotasResponse.class);
            for (var entry : answer.entries()) {
                var parts = entry.entity().stream().map(each -> part(each.entityType(), each.entityName()));
                replies.put(new Entity(parts.toList()), Reply.of(entry.errorCode(), entry.errorMessage()));
            }
        }
        return replies;
    }

    private static Part part(String type, String name) {
        return new Part(type, Optional.ofNullable(name));
    }
}
