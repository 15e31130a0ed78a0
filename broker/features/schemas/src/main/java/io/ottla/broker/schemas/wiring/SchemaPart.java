package io.ottla.broker.schemas.wiring;

import io.ottla.broker.api.sign.Sign;
import io.ottla.broker.data.append.ConditionalAppend;
import io.ottla.broker.net.dispatch.RequestContext;
import io.ottla.broker.net.dispatch.Responder;
import io.ottla.broker.part.Broker;
import io.ottla.broker.part.BrokerPart;
import io.ottla.broker.part.ControllerAccess;
import io.ottla.broker.part.Node;
import io.ottla.broker.schemas.SchemaAppends;
import io.ottla.broker.schemas.SchemaService;
import io.ottla.broker.schemas.SchemaValidator;
import io.ottla.broker.shard.Lazy;
import io.ottla.wire.message.ProduceRequest;
import io.ottla.wire.message.ProduceResponse;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The schema registry. It is made at the start if it has a listener, and else when a topic's validation first asks for
 * it. Until then, none of its classes is loaded.
 */
public final class SchemaPart implements BrokerPart {
    private final Node node;
    private final Lazy<SchemaService> service;
    private final Lazy<SchemaAppends> appends;

    /** Null until the registry runs. Unlike {@link #service}, it never makes the controller's loop wait or fail. */
    private volatile SchemaService running;

    /** Both are set before clients are let in. */
    private volatile ControllerAccess cluster;

    private volatile Broker broker;

    SchemaPart(Node node) {
        this.node = node;
        // A lambda would load the class of its result.
        this.service = new Lazy<>(new Supplier<>() {
            @Override
            public SchemaService get() {
                running = new SchemaStart(node, broker).start(cluster);
                // The cluster may have changed during the start.
                running.clusterChanged();
                return running;
            }
        });
        this.appends = new Lazy<>(new Supplier<>() {
            @Override
            public SchemaAppends get() {
                return new SchemaAppends(
                        broker.partitions().partitions(), broker.partitions().views());
            }
        });
    }

    @Override
    public void open(Broker opened) {
        broker = opened;
        node.parts().add("The schema registry", this::stop);
        node.hooks().validateRecordsBy(new SchemaValidator(service, node.metrics()));
        node.hooks().interceptProduce(this::takesAppend);
    }

    private boolean takesAppend(RequestContext context, ProduceRequest request, Responder<ProduceResponse> responder) {
        boolean isConditional = request.acks() == ConditionalAppend.ACKS
                && ConditionalAppend.in(request).isPresent();
        if (isConditional) {
            appends.get().handle(context, request, responder);
        }
        return isConditional;
    }

    /** The first call makes the registry and reads jars, so no I/O loop may be the caller. */
    public SchemaService service() {
        return service.get();
    }

    @Override
    public void follow(ControllerAccess cluster) {
        this.cluster = cluster;
        cluster.controller().addListener((before, after, delta) -> {
            if (running != null) {
                running.clusterChanged();
            }
        });
    }

    /** The reader would otherwise ask again and again once fetches no longer wait. */
    @Override
    public void afterJoin() {
        node.parts().add("The reading of schemas", this::stop);
    }

    private void stop() throws InterruptedException {
        if (service.ifMade().isPresent()) {
            service().close();
        }
    }

    @Override
    public List<Sign> signs() {
        Optional<String> trouble = running == null ? Optional.empty() : running.trouble();
        return trouble.isPresent() ? List.of(Sign.ofBroker(Sign.Type.SCHEMAS, 1, trouble.get())) : List.of();
    }
}
