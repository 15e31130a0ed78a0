package io.ottla.compat.differential;

import io.ottla.compat.badinput.RawConnection;
import io.ottla.compat.badinput.Requests;
import io.ottla.compat.clients.Clients;
import io.ottla.compat.process.Target;
import io.ottla.testkit.Await;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.protocol.ApiKeys;

/**
 * One of the brokers in {@link SameAnswersTest}, with a connection to it. Not a replica of a partition. Used by one
 * thread.
 */
final class Replica implements AutoCloseable {
    static final List<String> CLOSED = List.of("the connection was closed");
    static final List<String> SILENT = List.of("no answer");

    /** The first wait for an answer. It is short, because brokers never answer some damaged requests. */
    private static final int USUAL_ANSWER_MS = 1500;

    /**
     * Errors that clients retry: a coordinator is loading, unavailable or elsewhere, or the last transaction has not
     * ended.
     */
    private static final Predicate<String> NOT_READY =
            Pattern.compile(".*error_code = (14|15|16|51)").asMatchPredicate();

    private static final Duration SOON = Duration.ofSeconds(20);

    private final Target target;
    private final Map<String, Uuid> ids = new HashMap<>();
    private RawConnection connection;
    /** True if the last request on the connection has no answer yet. */
    private boolean waits;

    Replica(Target target) {
        this.target = target;
    }

    Target target() {
        return target;
    }

    /** Sends a frame, and returns the answer. Retries while a coordinator is not ready, as clients do. */
    List<String> askPatiently(ByteBuffer frame) throws IOException {
        long deadlineNanos = System.nanoTime() + SOON.toNanos();
        List<String> lines = ask(frame.duplicate());
        while (lines.stream().anyMatch(NOT_READY) && System.nanoTime() - deadlineNanos < 0) {
            lines = ask(frame.duplicate());
        }
        return lines;
    }

    /**
     * Waits longer for the answer to the last frame. The test calls this when only the other broker has answered. On a
     * busy machine, an answer may take seconds.
     */
    List<String> lateAnswer(ByteBuffer frame) throws IOException {
        List<String> lines = receive(frame, (int) SOON.toMillis());
        return lines.stream().anyMatch(NOT_READY) ? askPatiently(frame) : lines;
    }

    /** Sends a frame, and returns the answer as lines, or {@link #CLOSED} or {@link #SILENT}. */
    private List<String> ask(ByteBuffer frame) throws IOException {
        if (waits) {
            disconnect();
        }
        if (connection == null) {
            connection = new RawConnection(target);
        }
        connection.sendFrame(frame);
        return receive(frame, USUAL_ANSWER_MS);
    }

    private List<String> receive(ByteBuffer frame, int waitMs) throws IOException {
        waits = !connection.answersWithin(waitMs);
        if (waits) {
            return SILENT;
        }
        Optional<ByteBuffer> response = connection.receiveFrame();
        if (response.isEmpty()) {
            disconnect();
            return CLOSED;
        }
        ApiKeys api = ApiKeys.forId(frame.getShort(0));
        short version = frame.getShort(Short.BYTES);
        return FlatResponse.of(Requests.body(response.get(), api, version).buffer(), api, version);
    }

    /** Waits until these topics exist, and stores their ids. */
    void settle(Collection<String> topics) {
        try (Admin admin = Clients.admin(target)) {
            Await.until(SOON, () -> "the topics " + topics, () -> {
                try {
                    Map<String, TopicDescription> described =
                            Clients.get(admin.describeTopics(topics).allTopicNames());
                    described.forEach((name, topic) -> ids.put(name, topic.topicId()));
                    return true;
                } catch (UnknownTopicOrPartitionException e) {
                    return false;
                }
            });
        }
    }

    /**
     * Copies a recorded frame, but with this broker's topic ids. A topic has a different id on each broker.
     *
     * @param recorded the broker that got the frame when it was recorded
     */
    ByteBuffer translated(ByteBuffer frame, Replica recorded) {
        byte[] bytes = new byte[frame.remaining()];
        frame.duplicate().get(bytes);
        ByteBuffer copy = ByteBuffer.wrap(bytes);
        for (int i = 0; i <= bytes.length - 2 * Long.BYTES; i++) {
            Uuid found = new Uuid(copy.getLong(i), copy.getLong(i + Long.BYTES));
            for (Map.Entry<String, Uuid> topic : recorded.ids.entrySet()) {
                if (topic.getValue().equals(found) && ids.containsKey(topic.getKey())) {
                    Uuid here = ids.get(topic.getKey());
                    copy.putLong(i, here.getMostSignificantBits());
                    copy.putLong(i + Long.BYTES, here.getLeastSignificantBits());
                }
            }
        }
        return copy;
    }

    private void disconnect() throws IOException {
        connection.close();
        connection = null;
        waits = false;
    }

    @Override
    public void close() throws IOException {
        if (connection != null) {
            disconnect();
        }
    }
}
