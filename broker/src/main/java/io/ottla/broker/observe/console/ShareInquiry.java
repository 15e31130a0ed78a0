package io.ottla.broker.observe.console;

import io.ottla.broker.peer.client.ClusterClient;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.message.DescribeShareGroupOffsetsRequest;
import io.ottla.wire.message.DescribeShareGroupOffsetsRequest.DescribeShareGroupOffsetsRequestGroup;
import io.ottla.wire.message.DescribeShareGroupOffsetsResponse;
import io.ottla.wire.message.DescribeShareGroupOffsetsResponse.DescribeShareGroupOffsetsResponseGroup;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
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
    private Future<List<DescribeShareGroupOffsetsResponseGroup>> pending;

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
    List<DescribeShareGroupOffsetsResponseGroup> offsets(List<List<String>> portions) throws IOException {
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

    private List<DescribeShareGroupOffsetsResponseGroup> ask(List<List<String>> portions) throws IOException {
        client.learnBrokers();
        List<DescribeShareGroupOffsetsResponseGroup> all = new ArrayList<>();
        for (List<String> groups : portions) {
            var wanted = groups.stream()
                    .map(group -> new DescribeShareGroupOffsetsRequestGroup()
                            .groupId(group)
                            .topics(null));
            var request = new DescribeShareGroupOffsetsRequest().groups(wanted.toList());
            all.addAll(client.ask(
                            broker,
                            ApiKey.DESCRIBE_SHARE_GROUP_OFFSETS,
                            request,
                            DescribeShareGroupOffsetsResponse::read)
                    .groups());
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
