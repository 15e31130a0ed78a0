package io.ottla.broker.net.dispatch.quota;

import io.ottla.controller.image.ClientQuotaKey;
import io.ottla.storage.budget.CacheShare;
import io.ottla.storage.budget.HeapBytes;

/**
 * The clients that share one quota. Together they may use, for example, 1 MB a second.
 *
 * @param user the user of these clients; empty for all users
 * @param clientId the client id of these clients; empty for all client ids
 */
record Holder(String user, String clientId) {
    /** The record, and its place in a hash map. */
    private static final int ENTRY_BYTES = 64;

    QuotaProbe.Subject subjectOf(ClientQuotaKey kind) {
        return new QuotaProbe.Subject(kind, user, clientId);
    }

    long heapBytes() {
        return ENTRY_BYTES + HeapBytes.of(user) + HeapBytes.of(clientId);
    }

    /** True if a table may keep this holder. A client can invent any number of client ids, but no users. */
    boolean hasRoomIn(CacheShare room, long bytes) {
        return clientId.isEmpty() || room.admits(bytes);
    }
}
