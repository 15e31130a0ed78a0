package io.ottla.broker.net;

import io.ottla.controller.access.UserGroups;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Limits the heap that all connections of a server keep. Beyond the limit, the user or address that keeps most loses
 * connections: its largest first, and of similar ones the newest. Any thread may call the methods.
 */
final class ConnectionMemory {
    /** Nodes and Ottla's commands are spared while they keep less than this part. Any client can claim to be one. */
    private static final int OWN_PARTS_IN_LIMIT = 4;

    /** A search frees this part of the limit, so that not each new connection causes another search. */
    private static final int FREED_PARTS_IN_LIMIT = 64;

    /** Connections count as similar if they keep the same multiple of this size. */
    private static final int SIMILAR_BYTES = 32 << 10;

    private static final long CLOSED = Long.MIN_VALUE;

    private final long limitBytes;
    private final AtomicLong usedBytes = new AtomicLong();
    private final AtomicLong opened = new AtomicLong();
    private final AtomicBoolean isFreeing = new AtomicBoolean();
    private final Set<Account> accounts = ConcurrentHashMap.newKeySet();

    /** The number of connections with each set of groups. They share one object, which counts once. */
    private final Map<UserGroups, Integer> sharers = new ConcurrentHashMap<>();

    /** The things that a connection keeps. */
    enum Part {
        SOCKET,
        CERTIFICATES,
        LOGIN,
        PRINCIPAL,
        CLIENT_ID
    }

    /** A connection, as any thread may see it. */
    interface Keeper {

        /** The user, or the address of a client without a login. */
        String origin();

        /** See {@link OwnCallers}. */
        boolean isOwn();

        void closeFor(String why);
    }

    ConnectionMemory(long limitBytes) {
        this.limitBytes = limitBytes;
    }

    Account open(Keeper keeper) {
        Account account = new Account(keeper);
        accounts.add(account);
        return account;
    }

    long usedBytes() {
        return usedBytes.get();
    }

    private void count(long bytes) {
        if (usedBytes.addAndGet(bytes) > limitBytes && bytes > 0 && isFreeing.compareAndSet(false, true)) {
            try {
                free();
            } finally {
                isFreeing.set(false);
            }
        }
    }

    private void free() {
        PriorityQueue<Holder> holders = new PriorityQueue<>(
                Comparator.comparingLong((Holder holder) -> holder.bytes).reversed());
        holders.addAll(holders());
        while (!holders.isEmpty() && usedBytes() > limitBytes - limitBytes / FREED_PARTS_IN_LIMIT) {
            Holder largest = holders.remove();
            Account victim = largest.candidates.remove().account();
            long before = largest.bytes;
            largest.bytes -= victim.close();
            victim.keeper.closeFor("connections may keep " + (limitBytes >> 20) + " MiB, a quarter of the heap, and "
                    + largest.origin + " keeps the most: " + (before >> 10) + " KiB");
            if (!largest.candidates.isEmpty()) {
                holders.add(largest);
            }
        }
    }

    private List<Holder> holders() {
        Map<String, Holder> ofClients = new HashMap<>();
        Map<String, Holder> ofNodes = new HashMap<>();
        for (Account account : accounts) {
            (account.keeper.isOwn() ? ofNodes : ofClients)
                    .computeIfAbsent(account.keeper.origin(), Holder::new)
                    .add(account);
        }
        List<Holder> holders = new ArrayList<>(ofClients.values());
        if (ofNodes.values().stream().mapToLong(holder -> holder.bytes).sum() > limitBytes / OWN_PARTS_IN_LIMIT) {
            holders.addAll(ofNodes.values());
        }
        return holders;
    }

    /** Returns the change of the counted bytes. */
    private long share(UserGroups groups, int change) {
        if (groups.isEmpty()) {
            return 0;
        }
        Integer now = sharers.merge(groups, change, (was, more) -> was + more == 0 ? null : was + more);
        long bytes = now == null || now == change ? change * groups.heapBytes() : 0;
        count(bytes);
        return bytes;
    }

    private record Candidate(Account account, long size) {}

    /** The connections of one origin, during a search. */
    private static final class Holder {
        private final String origin;
        private final Set<UserGroups> groups = new HashSet<>();
        private final PriorityQueue<Candidate> candidates =
                new PriorityQueue<>(Comparator.comparingLong(Candidate::size)
                        .thenComparingLong(candidate -> candidate.account().number)
                        .reversed());
        private long bytes;

        private Holder(String origin) {
            this.origin = origin;
        }

        private void add(Account account) {
            long own = Math.max(0, account.bytes.get());
            UserGroups shared = account.groups.get();
            bytes += own + (groups.add(shared) ? shared.heapBytes() : 0);
            candidates.add(new Candidate(account, (own + shared.heapBytes()) / SIMILAR_BYTES));
        }
    }

    /** What one connection keeps. Each growth may close this connection, or others. */
    final class Account {
        private final Keeper keeper;
        private final long number = opened.getAndIncrement();
        private final AtomicLong bytes = new AtomicLong();
        private final AtomicLongArray parts = new AtomicLongArray(Part.values().length);
        private final AtomicReference<UserGroups> groups = new AtomicReference<>(UserGroups.NONE);

        private Account(Keeper keeper) {
            this.keeper = keeper;
        }

        @SuppressWarnings("EnumOrdinal") // A map would add a tenth to the heap of a connection.
        void set(Part part, long nowBytes) {
            add(nowBytes - parts.getAndSet(part.ordinal(), nowBytes));
        }

        /** Counts a request in flight, or with a negative size its end. */
        void add(long more) {
            if (more != 0 && bytes.getAndAccumulate(more, (was, by) -> was == CLOSED ? was : was + by) != CLOSED) {
                count(more);
            }
        }

        void setGroups(UserGroups now) {
            share(groups.getAndSet(now), -1);
            share(now, 1);
            if (bytes.get() == CLOSED) {
                close();
            }
        }

        /** Ends the counting, and returns the bytes that become free. */
        long close() {
            accounts.remove(this);
            long own = Math.max(0, bytes.getAndSet(CLOSED));
            count(-own);
            return own - share(groups.getAndSet(UserGroups.NONE), -1);
        }
    }
}
