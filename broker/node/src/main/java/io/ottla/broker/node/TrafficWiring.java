package io.ottla.broker.node;

import io.ottla.broker.api.produce.ProduceHooks;
import io.ottla.broker.api.sign.Sign;
import io.ottla.broker.coordinator.guard.TransactionGuards;
import io.ottla.broker.data.logs.PartitionService;
import io.ottla.broker.net.dispatch.ApiHandler;
import io.ottla.broker.net.dispatch.quota.ClientQuotas;
import io.ottla.broker.net.dispatch.quota.QuotaWindow;
import io.ottla.broker.part.BrokerPart;
import io.ottla.broker.part.ControllerAccess;
import io.ottla.broker.part.Node;
import io.ottla.broker.shard.Shards;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The APIs that write and read partitions, with their quotas and metrics. */
final class TrafficWiring implements BrokerPart {
    private final Node node;
    private final PartitionService service;
    private final TransactionGuards guards;
    private final ClientQuotas quotas;

    private final Optional<ZoneWiring> zones;

    TrafficWiring(Node node, Shards shards, PartitionService service, TransactionGuards guards) {
        this.node = node;
        this.service = service;
        this.guards = guards;
        this.quotas = new ClientQuotas(
                shards.all(), QuotaWindow.of(node.settings().configs().values()), node.budget());

        // The settings have dropped any selector but the rack-aware one.
        boolean hasSelector = !node.settings()
                .configs()
                .given()
                .getOrDefault("replica.selector.class", "")
                .isBlank();
        this.zones = hasSelector || node.settings().node().rack().isPresent()
                ? Optional.of(new ZoneWiring(node, service.partitions(), hasSelector))
                : Optional.empty();
        service.register(node.metrics());
    }

    ClientQuotas quotas() {
        return quotas;
    }

    @Override
    public void follow(ControllerAccess cluster) {
        cluster.controller().addListener(quotas);
        if (zones.isPresent()) {
            zones.get().follow(cluster);
        }
    }

    @Override
    public List<Sign> signs() {
        List<Sign> signs = new ArrayList<>(zones.isPresent() ? zones.get().signs() : List.of());
        quotas.throttledReaders()
                .keys(node.machine().nowMs())
                .forEach(key -> signs.add(Sign.ofBroker(Sign.Type.READER_THROTTLED, key, "")));
        return signs;
    }

    @Override
    public List<ApiHandler<?, ?>> handlers(ControllerAccess cluster) {
        ProduceHooks hooks = node.hooks().addedTo(ProduceHooks.builtIn(service.partitions(), service.views()));
        return new DataHandlers(service, guards, quotas, hooks).create(node.settings(), node.random(), node.budget());
    }
}
