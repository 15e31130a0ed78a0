package io.ottla.controller.decide.election;

import io.ottla.controller.image.ReplicaList;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The brokers that other brokers cannot reach, as their heartbeats tell. A link has a direction. The links are in memory
 * only, and a new controller learns them from the next heartbeats. Owned by the controller's thread.
 *
 * <pre>
 *   works ──reported──► broken ──no longer reported──► suspect ──three sessions pass──► works
 *                          ▲──────────reported────────────┘
 * </pre>
 */
public final class BrokenLinks {
    private final long lastingMs;
    private final long suspectMs;

    /** The broken and the suspect links, by the broker that they lead to, and then by the one that they come from. */
    private final Map<Integer, Map<Integer, Link>> links = new TreeMap<>();

    /** The brokers that the metadata no longer reaches, as when their disk hangs. They would not learn of an election. */
    private final Set<Integer> stuck = new TreeSet<>();

    private record Link(boolean isBroken, long sinceMs) {}

    /** @param sessionMs {@code broker.session.timeout.ms}, from which the other times follow */
    public BrokenLinks(long sessionMs) {
        this.lastingMs = sessionMs / 3;
        this.suspectMs = 3 * sessionMs;
    }

    /** Notes a heartbeat of the broker {@code from}, which cannot reach these brokers. */
    public void report(int from, Set<Integer> unreached, long nowMs) {
        unreached.forEach(to -> links.computeIfAbsent(to, any -> new TreeMap<>()));
        links.forEach((to, inbound) -> {
            Link known = inbound.get(from);
            boolean isBroken = unreached.contains(to);
            if (isBroken != (known != null && known.isBroken())) {
                inbound.put(from, new Link(isBroken, nowMs));
            } else if (!isBroken && known != null && nowMs - known.sinceMs() >= suspectMs) {
                inbound.remove(from);
            }
        });
        links.values().removeIf(Map::isEmpty);
    }

    public void noteMetadata(int brokerId, boolean isStuck) {
        if (isStuck) {
            stuck.add(brokerId);
        } else {
            stuck.remove(brokerId);
        }
    }

    /** Forgets the links of a broker that is no longer active. A broker that is down says nothing about the network. */
    public void forget(int brokerId) {
        links.remove(brokerId);
        stuck.remove(brokerId);
        links.values().forEach(inbound -> inbound.remove(brokerId));
    }

    public boolean isBroken(int from, int to) {
        Link link = inbound(to).get(from);
        return link != null && link.isBroken();
    }

    /** True if the link has been broken for so long that other brokers with the same trouble have reported it too. */
    public boolean isLasting(int from, int to, long nowMs) {
        return isBroken(from, to) && nowMs - inbound(to).get(from).sinceMs() >= lastingMs;
    }

    /** The number of brokers that cannot reach this one. */
    int countBrokenTo(int brokerId) {
        return (int) inbound(brokerId).values().stream().filter(Link::isBroken).count();
    }

    /** True if the metadata reaches {@code leader}, and no link from these brokers to it is broken or suspect. */
    boolean canFollow(ReplicaList followers, int leader) {
        Map<Integer, Link> inbound = inbound(leader);
        return !stuck.contains(leader)
                && (inbound.isEmpty() || followers.filter(inbound::containsKey).isEmpty());
    }

    private Map<Integer, Link> inbound(int to) {
        return links.getOrDefault(to, Map.of());
    }

    /** Moves all times with the clock. */
    public void clockWasSet(long byMs) {
        for (Map<Integer, Link> inbound : links.values()) {
            inbound.replaceAll((from, link) -> new Link(link.isBroken(), link.sinceMs() + byMs));
        }
    }
}
