package io.ottla.broker.console;

import io.ottla.broker.peer.client.ClusterClient;
import io.ottla.broker.peer.client.GroupOffsets;
import io.ottla.broker.peer.client.Reply;
import io.ottla.broker.peer.client.Topics;
import io.ottla.wire.message.DescribeShareGroupOffsetsResponse;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Asks one broker for the offsets of its share groups. The broker waits for share coordinators, which may be
 * unreachable. So the requests have their own thread and connection, and a late answer serves a later census. For use
 * by one thread.
 */
final class ShareInquiry implements AutoCloseable {
    private static final long PATIENCE_MS = 500;

    private final ExecutorService thread = Executors.newSingleThreadExecutor(
            Thread.ofVirtual().name("ottla-console-shares").factory());
    private final ClusterClient client;
    private final int broker;

    /** Null if the last answer has been taken. */
    private Future<Map<String, Reply<List<GroupOffsets.Row>>>> pending;

    ShareInquiry(ClusterClient.Home home, int broker) {
        this.client = new ClusterClient(home);
        this.broker = broker;
    }

    /**
     * Waits a moment for a new answer, but never for one that is already late.
     *
     * @param portions the groups of each request
     * @throws IOException when there is no answer yet, or the request has failed
     */
    Map<String, Reply<List<GroupOffsets.Row>>> offsets(List<List<String>> portions) throws IOException {
        long waitMs = pending == null ? PATIENCE_MS : 0;
        var answer = pending == null ? thread.submit(() -> ask(portions)) : pending;
        pending = null;
        try {
            return answer.get(waitMs, TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            pending = answer;
            throw new IOException("the offsets of its share groups are late", e);
        } catch (ExecutionException e) {
            throw new IOException(e.getCause().getMessage(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("the console is closing", e);
        }
    }

    private Map<String, Reply<List<GroupOffsets.Row>>> ask(List<List<String>> portions) throws IOException {
        Topics.none(client);
        Map<String, Reply<List<GroupOffsets.Row>>> all = new TreeMap<>();
        for (List<String> groups : portions) {
            var request = GroupOffsets.starts(groups);
            all.putAll(GroupOffsets.in(client.ask(broker, request, DescribeShareGroupOffsetsResponse.class)));
        }
        return all;
    }

    @Override
    public void close() {
        if (pending != null) {
            pending.cancel(true);
        }
        thread.execute(client::close);
        thread.shutdown();
    }
}
