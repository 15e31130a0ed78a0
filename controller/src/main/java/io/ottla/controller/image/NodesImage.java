package io.ottla.controller.image;

import io.ottla.wire.io.Uuid;
import java.util.Collection;
import org.pcollections.TreePMap;

/** The registered brokers and controllers, by node id. An immutable part of {@link ClusterImage}. */
public record NodesImage(
        TreePMap<Integer, BrokerRegistration> brokers, TreePMap<Integer, ControllerRegistration> controllers) {
    public static final NodesImage EMPTY = new NodesImage(TreePMap.empty(), TreePMap.empty());

    /** The broker with this id; null when it is not registered. */
    public BrokerRegistration broker(int id) {
        return brokers.get(id);
    }

    /** All registered brokers, including fenced ones, sorted by id. */
    public Collection<BrokerRegistration> allBrokers() {
        return brokers.values();
    }

    /** Tells if the broker is registered, unfenced and not shutting down. */
    public boolean isActive(int id) {
        BrokerRegistration broker = brokers.get(id);
        return broker != null && broker.isActive();
    }

    /** Tells if any other broker is active. */
    public boolean hasActiveBesides(int brokerId) {
        return allBrokers().stream().anyMatch(other -> other.id() != brokerId && isActive(other.id()));
    }

    /** Tells if the broker is registered and its folder {@code directory} is online. */
    public boolean isOnline(int id, Uuid directory) {
        BrokerRegistration broker = brokers.get(id);
        return broker != null && broker.hasOnline(directory);
    }

    NodesImage with(BrokerRegistration broker) {
        return new NodesImage(brokers.plus(broker.id(), broker), controllers);
    }

    NodesImage without(BrokerRegistration broker) {
        return new NodesImage(brokers.minus(broker.id()), controllers);
    }

    NodesImage with(ControllerRegistration controller) {
        return new NodesImage(brokers, controllers.plus(controller.id(), controller));
    }

    NodesImage withoutController(int id) {
        return new NodesImage(brokers, controllers.minus(id));
    }
}
