package io.ottla.broker.cli.listing;

import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.peer.client.Quotas;
import io.ottla.broker.text.json.JsonObject;
import io.ottla.broker.text.terminal.Table;
import io.ottla.controller.image.ClientQuotasImage.Entity;
import io.ottla.controller.image.ClientQuotasImage.Part;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/** The result of {@code ottla quotas list}. */
public record QuotaListing(SortedMap<Entity, Map<String, Double>> quotas) {
    private static final List<String> TYPES = List.of(Part.USER, Part.CLIENT_ID, Part.IP);

    public static QuotaListing read(BrokerCalls brokers) throws IOException {
        return new QuotaListing(Quotas.all(brokers)
                .orThrow(reply -> reply.isForbidden()
                        ? "you lack the right to see the quotas, which is DescribeConfigs on the cluster"
                        : "cannot read the quotas: " + reply.reason()));
    }

    public Table table() {
        Table table = new Table("USER", "CLIENT ID", "ADDRESS", "QUOTA", "LIMIT");
        quotas.forEach((entity, limits) -> limits.forEach((key, limit) -> {
            List<String> cells = new ArrayList<>();
            TYPES.forEach(type -> cells.add(nameIn(entity, type)));
            cells.add(key);
            cells.add(BigDecimal.valueOf(limit).stripTrailingZeros().toPlainString());
            table.add(Optional.empty(), cells);
        }));
        return table;
    }

    private static String nameIn(Entity entity, String type) {
        return entity.parts().stream()
                .filter(part -> part.type().equals(type))
                .map(part -> part.name().orElse("(default)"))
                .findFirst()
                .orElse("-");
    }

    public JsonObject json() {
        return new JsonObject().put("quotas", quotas.entrySet(), quota -> {
            JsonObject entity = new JsonObject();
            quota.getKey()
                    .parts()
                    .forEach(part -> entity.put(part.type(), part.name().orElse(null)));
            JsonObject limits = new JsonObject();
            quota.getValue().forEach((key, limit) -> limits.put(key, limit.doubleValue()));
            return new JsonObject().put("entity", entity).put("limits", limits);
        });
    }
}
