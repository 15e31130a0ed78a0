package io.ottla.broker.data.share.session;

import io.ottla.broker.net.ConnectionInfo;
import io.ottla.storage.budget.Account;
import io.ottla.storage.budget.Sender;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;

/** The sessions of some share groups. One shard owns all sessions of a group. */
public final class ShareSessions {
    private final Map<String, Map<String, ShareSession>> byGroup = new LinkedHashMap<>();
    private final AtomicInteger countOfBroker;
    private final int countMax;
    private final Account account;
    private final Listener listener;

    /** Learns of the ends of sessions. */
    @FunctionalInterface
    public interface Listener {
        /** @param wasLast true if the group has no other session on this broker */
        void ended(ShareSession session, boolean wasLast);
    }

    /**
     * @param countOfBroker counts the sessions of all shards
     * @param countMax {@code group.share.max.share.sessions}
     */
    public ShareSessions(AtomicInteger countOfBroker, int countMax, Account account, Listener listener) {
        this.account = account;
        this.countOfBroker = countOfBroker;
        this.countMax = countMax;
        this.listener = listener;
    }

    public Optional<ShareSession> find(String groupId, String memberId) {
        return Optional.ofNullable(byGroup.getOrDefault(groupId, Map.of()).get(memberId));
    }

    /**
     * Opens a session. It takes over the place and the records of the member's earlier session. Empty if the broker has
     * no room for another one.
     */
    public Optional<ShareSession> open(String groupId, String memberId, ConnectionInfo connection) {
        Optional<ShareSession> earlier = find(groupId, memberId);
        if (earlier.isEmpty() && !takePlace()) {
            return Optional.empty();
        }
        earlier.ifPresent(this::close);
        ShareSession session = new ShareSession(groupId, memberId, connection);
        byGroup.computeIfAbsent(groupId, any -> new LinkedHashMap<>()).put(memberId, session);
        if (connection.attachments().isClosed()) {
            // The news of the connection's end may have overtaken its request.
            end(session);
        }
        return Optional.of(session);
    }

    /**
     * Counts a session against the budget, after a request has opened or changed it. If there is no room, ends the
     * session and returns false.
     */
    public boolean keep(ShareSession session, Sender.Source client) {
        long moreBytes = session.isOpen() ? session.heapBytes() - session.countedBytes() : 0;
        boolean hasRoom = session.countedBytes() == 0
                ? account.admitsNew(moreBytes)
                : account.admitsGrowth(session.countedBytes(), moreBytes);
        if (!hasRoom) {
            end(session);
            return false;
        }
        session.stake().resize(account, session.countedBytes() + moreBytes, client);
        count(session, moreBytes);
        return true;
    }

    private void count(ShareSession session, long moreBytes) {
        session.countAs(session.countedBytes() + moreBytes);
        account.set(account.bytes() + moreBytes);
    }

    private void close(ShareSession session) {
        session.close();
        session.stake().resize(0);
        count(session, -session.countedBytes());
    }

    private boolean takePlace() {
        return countOfBroker.getAndUpdate(count -> count < countMax ? count + 1 : count) < countMax;
    }

    /** Ends a session, unless it has ended or was replaced. */
    public void end(ShareSession session) {
        if (!session.isOpen()) {
            return;
        }
        close(session);
        Map<String, ShareSession> members = byGroup.get(session.groupId());
        members.remove(session.memberId());
        if (members.isEmpty()) {
            byGroup.remove(session.groupId());
        }
        countOfBroker.decrementAndGet();
        listener.ended(session, members.isEmpty());
    }

    /** Ends the sessions that were opened on a connection. */
    public void endAllOf(ConnectionInfo connection) {
        List<ShareSession> lost = byGroup.values().stream()
                .flatMap(members -> members.values().stream())
                .filter(session -> session.connection().equals(connection))
                .toList();
        lost.forEach(this::end);
    }
}
