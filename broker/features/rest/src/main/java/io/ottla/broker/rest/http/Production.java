package io.ottla.broker.rest.http;

import io.ottla.broker.metrics.MetricName;
import io.ottla.broker.net.ConnectionInfo;
import io.ottla.broker.net.dispatch.RequestContext;
import io.ottla.broker.net.http.HttpExchange;
import io.ottla.broker.peer.client.Reply;
import io.ottla.broker.rest.form.Encoding;
import io.ottla.broker.rest.form.Problem;
import io.ottla.broker.rest.form.Target;
import io.ottla.broker.rest.send.Outgoing;
import io.ottla.broker.rest.send.Producer;
import io.ottla.broker.rest.send.Receipt;
import io.ottla.broker.schemas.http.UserRights;
import io.ottla.controller.image.TopicImage;
import io.ottla.registry.rest.Rights;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * One request that has records for a topic. Each portion of its body passes all checks again, so a stream that lasts for
 * days ends when its user loses the password or the right. Used by the request's thread.
 */
final class Production {
    /** A new request that would have to wait for longer is refused, before its client gives up and repeats it. */
    private static final long THROTTLE_PATIENCE_MS = 5_000;

    private final Services services;
    private final HttpExchange exchange;
    private final ConnectionInfo connection;
    private final String topicName;
    private final int codeOfMissingTopic;
    private RequestContext user;

    /** Reads some JSON, stores its records, and returns the response. */
    @FunctionalInterface
    interface Form<T> {
        T answer(ByteBuffer json, Target target) throws InterruptedException;
    }

    Production(
            Services services,
            HttpExchange exchange,
            ConnectionInfo connection,
            String topicName,
            int codeOfMissingTopic) {
        this.services = services;
        this.exchange = exchange;
        this.connection = connection;
        this.topicName = topicName;
        this.codeOfMissingTopic = codeOfMissingTopic;
    }

    /** Refuses a request before its body is read. */
    void begin() throws IOException {
        admit();
        exchange.chargeTo(user.sender());
        long waitMs = services.throttles().remainingMs(user);
        if (waitMs > THROTTLE_PATIENCE_MS) {
            long seconds = Math.ceilDiv(waitMs, 1_000);
            exchange.setHeader("Retry-After", Long.toString(seconds));
            throw new Problem(
                    Problem.THROTTLED, user.principal() + " is over its quota. Try again in " + seconds + " s");
        }
    }

    private void admit() {
        user = services.entrance().admit(exchange, connection);
        if (!UserRights.requester(user).rights().onTopic(Rights.Operation.WRITE, topicName)) {
            throw new Problem(
                    Problem.FORBIDDEN,
                    user.principal() + " at " + connection.remote().getAddress().getHostAddress()
                            + " needs the right WRITE on the topic " + topicName);
        }
    }

    <T> T answer(ByteBuffer json, Form<T> form) throws InterruptedException {
        long waitMs = services.throttles().remainingMs(user);
        if (waitMs > 0) {
            Thread.sleep(waitMs);
        }
        try (HeapRoom.Place place = services.room().enter(user.sender(), json)) {
            admit();
            Portion portion = new Portion(place);
            try {
                return form.answer(json, portion);
            } finally {
                portion.chargeReading();
            }
        }
    }

    private final class Portion implements Target {
        private final long beganNs = System.nanoTime();
        private final Encoding encoding;
        private boolean isCharged;

        /** Null until it is needed, so that a malformed request creates no topic. */
        private TopicImage topic;

        Portion(HeapRoom.Place place) {
            encoding = new Encoding(services.registry(), UserRights.requester(user), topicName, place::addEncoded);
        }

        /** Charges the time up to the first wait for the cluster. */
        void chargeReading() {
            if (!isCharged) {
                isCharged = true;
                services.throttles().chargeTime(user, System.nanoTime() - beganNs);
            }
        }

        @Override
        public String clusterId() {
            return services.producer().clusterId();
        }

        @Override
        public String topicName() {
            return topicName;
        }

        @Override
        public long nowMs() {
            return user.receivedAtMs();
        }

        @Override
        public Encoding encoding() {
            return encoding;
        }

        @Override
        public int partitionCount() throws InterruptedException {
            return topic().partitions().size();
        }

        private TopicImage topic() throws InterruptedException {
            if (topic == null) {
                chargeReading();
                Reply<TopicImage> found = services.producer().topic(topicName, user);
                if (!found.isOk()) {
                    String why = switch (found.error()) {
                        case UNKNOWN_TOPIC_OR_PARTITION -> "";
                        case POLICY_VIOLATION ->
                            ", and a team's limit or a policy forbids its creation. 'ottla topics create' names the cause";
                        default -> ", and it cannot be created: " + found.reason();
                    };
                    throw new Problem(codeOfMissingTopic, "There is no topic " + topicName + why);
                }
                topic = found.value();
            }
            return topic;
        }

        @Override
        public List<Receipt> store(List<Outgoing> records) throws InterruptedException {
            Producer.Sent sent = services.producer().send(topic(), records, user);
            services.throttles().throttle(user, sent.throttleTimeMs());
            long stored = sent.receipts().stream()
                    .filter(Receipt.Stored.class::isInstance)
                    .count();
            count("stored", stored);
            count("failed", records.size() - stored);
            return sent.receipts();
        }

        private void count(String outcome, long records) {
            services.metrics()
                    .counter(MetricName.of("rest_records_total", "outcome", outcome))
                    .add(records);
        }
    }
}
