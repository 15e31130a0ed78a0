package io.ottla.broker.net;

import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Looks up the hosts that quotas name. */
public final class HostLookup {
    private static final Logger LOG = LoggerFactory.getLogger(HostLookup.class);

    private HostLookup() {}

    /**
     * Calls {@code then} with the host names that the name service does not know. The name service may be slow, so it
     * is asked on another thread, which also calls {@code then}. If all names are IP addresses, {@code then} is called
     * at once.
     */
    public static void unknownAmong(Collection<String> names, Consumer<Set<String>> then) {
        List<String> hosts =
                names.stream().filter(name -> !isAddress(name)).distinct().toList();
        if (hosts.isEmpty()) {
            then.accept(Set.of());
        } else {
            Thread.ofVirtual().name("ottla-host-lookup").start(() -> then.accept(unknown(hosts)));
        }
    }

    /** Calls {@code then} at once for an IP address, on another thread for a host name, and never for an unknown host. */
    public static void addressOf(String name, Consumer<InetAddress> then) {
        Runnable lookup = () -> {
            try {
                then.accept(InetAddress.getByName(name));
            } catch (UnknownHostException e) {
                LOG.warn("Ignored the quota of the unknown host {}; set it for an IP address instead", name);
            }
        };
        if (isAddress(name)) {
            lookup.run();
        } else {
            Thread.ofVirtual().name("ottla-host-lookup").start(lookup);
        }
    }

    private static boolean isAddress(String name) {
        return NetUtil.createInetAddressFromIpAddressString(name) != null;
    }

    private static Set<String> unknown(List<String> hosts) {
        Set<String> unknown = new TreeSet<>();
        for (String host : hosts) {
            try {
                InetAddress.getByName(host);
            } catch (UnknownHostException e) {
                unknown.add(host);
            }
        }
        return unknown;
    }
}
