package io.ottla.broker.monitoring.jmx;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import javax.management.JMException;
import javax.management.MBeanServer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The registered beans of one node. One thread owns them, so that no shard or I/O loop waits for the MBean server.
 * Any thread may ask for changes, which happen in that order.
 */
final class Registry {
    private static final Logger LOG = LoggerFactory.getLogger(Registry.class);

    private final MBeanServer server;
    private final Executor owner;
    private final LongSupplier clockNs;
    private final Group ofNode = new Group(new Room("the node", Long.MAX_VALUE));
    private final Set<Group> groups = new HashSet<>();
    private final Set<Ticking> ticking = new HashSet<>();
    private boolean isClosed;

    Registry(MBeanServer server, Executor owner, LongSupplier clockNs) {
        this.server = server;
        this.owner = owner;
        this.clockNs = clockNs;
    }

    /** The clock by which values age. */
    LongSupplier clockNs() {
        return clockNs;
    }

    /** Registers beans that stay until the node stops. They are made on the registry's thread. */
    void add(Supplier<List<Bean<?>>> beans) {
        ofNode.add(beans);
    }

    /** @param subject such as "topics", for the log */
    Room room(String subject, long beansMax) {
        return new Room(subject, beansMax);
    }

    /** Called on the registry's thread. */
    void tick() {
        // A tick may remove its own bean.
        List.copyOf(ticking).forEach(Ticking::tick);
    }

    /** Removes all beans, and takes no more. */
    void close() {
        owner.execute(() -> {
            isClosed = true;
            List.copyOf(groups).forEach(Group::unregister);
        });
    }

    /** Limits the number of beans of one kind, so that they cannot exhaust the heap. */
    final class Room {
        private final String subject;
        private long free;
        private boolean hasWarned;

        private Room(String subject, long beansMax) {
            this.subject = subject;
            this.free = beansMax;
        }

        Group newGroup() {
            return new Group(this);
        }

        private boolean admits() {
            if (free <= 0 && !hasWarned) {
                hasWarned = true;
                LOG.warn(
                        "Some {} have no MBeans, because the heap is too small for more. Raise OTTLA_HEAP or -Xmx",
                        subject);
            }
            return free > 0;
        }
    }

    /** Beans that are removed together, such as those of one topic. */
    final class Group {
        private final Room room;
        private final List<Bean<?>> registered = new ArrayList<>();
        private boolean isRemoved;

        private Group(Room room) {
            this.room = room;
        }

        void add(Supplier<List<Bean<?>>> beans) {
            owner.execute(() -> {
                if (!isClosed && !isRemoved && room.admits()) {
                    groups.add(this);
                    beans.get().forEach(this::register);
                }
            });
        }

        /** Removes the group's beans. Later additions are ignored. */
        void remove() {
            owner.execute(this::unregister);
        }

        private void register(Bean<?> bean) {
            try {
                server.registerMBean(bean, bean.name());
            } catch (JMException e) {
                LOG.warn("The MBean {} is missing: {}", bean.name(), e.toString());
                return;
            }
            registered.add(bean);
            room.free--;
            if (bean.source() instanceof Ticking source) {
                ticking.add(source);
            }
        }

        private void unregister() {
            isRemoved = true;
            groups.remove(this);
            for (Bean<?> bean : registered) {
                if (bean.source() instanceof Ticking source) {
                    ticking.remove(source);
                }
                try {
                    server.unregisterMBean(bean.name());
                } catch (JMException e) {
                    LOG.debug("A client of JMX has removed {} already", bean.name(), e);
                }
            }
            room.free += registered.size();
            registered.clear();
        }
    }
}
