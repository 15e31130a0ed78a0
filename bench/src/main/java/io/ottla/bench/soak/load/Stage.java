package io.ottla.bench.soak.load;

import io.ottla.bench.soak.history.Event;
import io.ottla.bench.soak.history.Event.Copying;
import io.ottla.bench.soak.history.Event.Counted;
import io.ottla.bench.soak.history.Event.Created;
import io.ottla.bench.soak.history.Recorder;
import io.ottla.compat.accidents.Patience;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.errors.TopicExistsException;

/** All that the applications share. Any thread may use it. */
public final class Stage implements AutoCloseable {
    private static final Patience SETUP = new Patience(Duration.ofMinutes(3));

    /** Clients give a silent broker up after seconds, so that they take part in most failovers. */
    private static final Map<String, Object> HASTY = Map.of(
            "request.timeout.ms", 5_000,
            "socket.connection.setup.timeout.ms", 3_000,
            "socket.connection.setup.timeout.max.ms", 5_000,
            "retry.backoff.ms", 200,
            "metadata.max.age.ms", 10_000);

    /** One change through the admin client. */
    interface Change {
        Future<?> ask(Admin admin);
    }

    private final Recorder recorder;
    private final Map<String, Object> connection = new HashMap<>(HASTY);
    private final Path folder;
    private final String acks;
    private final int slowdown;
    private final Admin admin;
    private final AtomicLong ids = new AtomicLong();
    private final Set<Topic> topics = Collections.synchronizedSet(new LinkedHashSet<>());
    private final Map<String, LongAdder> counters = new ConcurrentSkipListMap<>();
    private final Semaphore moves = new Semaphore(1, true);

    /**
     * @param acks that of the producers outside transactions
     * @param slowdown the factor of the applications' pauses
     */
    public Stage(Recorder recorder, Map<String, Object> connection, Path folder, String acks, int slowdown) {
        this.recorder = recorder;
        this.connection.putAll(connection);
        this.folder = folder;
        this.acks = acks;
        this.slowdown = slowdown;
        admin = Admin.create(settings(Map.of("client.id", "admin", "default.api.timeout.ms", 10_000)));
    }

    Map<String, Object> settings(Map<String, Object> own) {
        Map<String, Object> all = new HashMap<>(connection);
        all.putAll(own);
        return all;
    }

    /** Creates a topic that lasts through the run, unless another workload has done that. */
    Topic lasting(Topic topic) {
        if (topics.add(topic)) {
            create(topic, "");
        }
        return topic;
    }

    /** @param suffix tells the logs from those of earlier topics with this name */
    void create(Topic topic, String suffix) {
        NewTopic request = new NewTopic(topic.name(), topic.partitionCount(), (short) 3).configs(topic.configs());
        insist(
                "topic " + topic.name(),
                TopicExistsException.class,
                ask -> ask.createTopics(List.of(request)).all());
        topic.partitions().forEach(log -> note(new Created(log + suffix, topic.isCompacted(), topic.retentionMs())));
    }

    /** Creates a topic that has to get a copy of each record of another. */
    Topic copyOf(Topic source, String name) {
        Topic copy = lasting(Topic.expiring(name, lasting(source).partitionCount()));
        source.partitions().forEach(log -> note(new Copying(log.toString(), name + "-" + log.partition())));
        return copy;
    }

    /** Repeats a change until it is done. The error {@code done} says that an earlier try has arrived. */
    void insist(String what, Class<? extends KafkaException> done, Change change) {
        insist(what, () -> {
            try {
                change.ask(admin).get();
            } catch (ExecutionException failed) {
                return done.isInstance(failed.getCause());
            }
            return true;
        });
    }

    /** Repeats an attempt until it succeeds. Fails after minutes. */
    void insist(String what, Patience.Attempt attempt) {
        AtomicBoolean isFirst = new AtomicBoolean(true);
        try {
            SETUP.await(what, () -> {
                Thread.sleep(isFirst.getAndSet(false) ? 0 : 500);
                return attempt.succeeds();
            });
        } catch (InterruptedException e) {
            throw new InterruptException(e);
        }
    }

    List<Topic> lastingTopics() {
        return List.copyOf(topics);
    }

    /** The count of a kind of work. The run fails if it stays 0. */
    LongAdder counter(String work) {
        return counters.computeIfAbsent(work, unused -> new LongAdder());
    }

    void noteCounts() {
        counters.forEach((work, count) -> note(new Counted(work, count.sum(), true)));
    }

    /** A move holds this permit while a partition has fewer than three replicas. */
    public Semaphore moves() {
        return moves;
    }

    /** A new id for a record or transaction. */
    long nextId() {
        return ids.getAndIncrement();
    }

    void note(Event event) {
        recorder.note(event);
    }

    Admin admin() {
        return admin;
    }

    Path folder() {
        return folder;
    }

    int slowdown() {
        return slowdown;
    }

    String acks() {
        return acks;
    }

    @Override
    public void close() {
        admin.close(Duration.ZERO);
    }
}
