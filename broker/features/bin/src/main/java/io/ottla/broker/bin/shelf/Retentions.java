package io.ottla.broker.bin.shelf;

import io.ottla.broker.data.logs.LogBin;
import io.ottla.broker.data.partition.ClusterView;
import io.ottla.broker.data.partition.TopicSettings;
import io.ottla.controller.image.ConfigResource;
import io.ottla.controller.image.ImageDelta;
import io.ottla.controller.image.TopicImage;
import io.ottla.storage.checkpoint.SealedText;
import io.ottla.storage.disk.AtomicFile;
import io.ottla.storage.retention.Retention;
import io.ottla.wire.io.Uuid;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Notices when a topic's retention is lowered, whether by its own settings, a default or its cleanup policy. A file keeps the
 * retentions, so that a start also notices a change that was made while the broker was down. A file that is behind does no
 * harm: the start then takes a known lowering for a new one.
 *
 * <p>The thread that delivers the images changes it. Any thread may read it.
 */
final class Retentions {
    private static final Logger LOG = LoggerFactory.getLogger(Retentions.class);
    private static final String FILE = "bin-retentions";
    private static final long WRITE_DELAY_MS = 1_000;

    private final LogBin.Room room;
    private final long memoryMs;
    private final AtomicBoolean isOutdated = new AtomicBoolean();

    /** The topics that differ from the default, which has the id zero. */
    private final Map<Uuid, RetentionHistory> histories = new ConcurrentHashMap<>();

    /** Reads the file. */
    Retentions(LogBin.Room room, long memoryMs) {
        this.room = room;
        this.memoryMs = memoryMs;
        try {
            for (List<String> words : AtomicFile.read(room.dirs().disk(), file())
                    .flatMap(SealedText::parse)
                    .orElse(List.of())) {
                histories.put(Uuid.parse(words.getFirst()), RetentionHistory.of(words.subList(1, words.size())));
            }
        } catch (IOException unreadable) {
            LOG.warn("The bin cannot tell if a retention was lowered before this start: {}", unreadable.getMessage());
        }
    }

    private Path file() {
        return room.dirs().metadataDir().path().resolve(FILE);
    }

    /** Available after {@link #start}. */
    RetentionHistory of(Uuid topicId) {
        RetentionHistory own = histories.get(topicId);
        return own != null ? own : histories.get(Uuid.ZERO);
    }

    void start(ClusterView view) {
        boolean isFirst = histories.isEmpty();
        if (isFirst) {
            note(Uuid.ZERO, RetentionHistory.of(retentionOf(view.byDefault())));
        }
        histories.keySet().removeIf(id -> !id.isZero() && view.nameOf(id) == null);
        update(view, ownTopics(view), _ -> isFirst);
    }

    void follow(ClusterView before, ClusterView after, ImageDelta delta) {
        if (delta.topics().isEmpty()
                && before.ofTopics() == after.ofTopics()
                && before.byDefault() == after.byDefault()) {
            return;
        }
        Set<String> names = before.byDefault() == after.byDefault() ? new HashSet<>() : ownTopics(after);
        delta.configs().stream()
                .filter(resource -> resource.type() == ConfigResource.Type.TOPIC)
                .forEach(resource -> names.add(resource.name()));
        delta.topics().forEach((id, change) -> {
            if (change instanceof ImageDelta.Created(TopicImage topic)) {
                names.add(topic.name());
            } else if (change instanceof ImageDelta.Deleted && histories.remove(id) != null) {
                writeSoon();
            }
        });
        // A restore keeps all records until it ends.
        update(
                after,
                names,
                topic -> before.nameOf(topic.id()) == null
                        || before.settingsOf(topic.name()).isBeingRestored());
    }

    private Set<String> ownTopics(ClusterView view) {
        Set<String> names = new HashSet<>(view.ofTopics().keySet());
        histories.keySet().stream().map(view::nameOf).filter(Objects::nonNull).forEach(names::add);
        return names;
    }

    private void update(ClusterView view, Set<String> names, Predicate<TopicImage> isNew) {
        long nowMs = room.keeper().nowMs();
        RetentionHistory byDefault = of(Uuid.ZERO).followedBy(retentionOf(view.byDefault()), nowMs, memoryMs);
        for (String name : names) {
            TopicImage topic = view.image().topics().topic(name);
            if (topic != null) {
                Retention next = retentionOf(view.settingsOf(name));
                RetentionHistory history = isNew.test(topic)
                        ? RetentionHistory.of(next)
                        : of(topic.id()).followedBy(next, nowMs, memoryMs);
                if (!history.equals(byDefault)) {
                    note(topic.id(), history);
                } else if (histories.remove(topic.id()) != null) {
                    writeSoon();
                }
            }
        }
        note(Uuid.ZERO, byDefault);
    }

    private static Retention retentionOf(TopicSettings settings) {
        Retention given = settings.log().cleanup().deletes() ? settings.log().retention() : Retention.FOREVER;
        // Each negative number means "no limit".
        return new Retention(Math.max(-1, given.retentionMs()), Math.max(-1, given.retentionBytes()));
    }

    private void note(Uuid id, RetentionHistory history) {
        if (!history.equals(histories.put(id, history))) {
            writeSoon();
        }
    }

    private void writeSoon() {
        if (!isOutdated.getAndSet(true)) {
            room.keeper().later(WRITE_DELAY_MS, this::write);
        }
    }

    /** Called on the keeper's thread. */
    void write() {
        if (!isOutdated.getAndSet(false)) {
            return;
        }
        List<String> lines = histories.entrySet().stream()
                .map(each -> each.getKey() + " " + each.getValue().toLine())
                .sorted()
                .toList();
        try {
            if (room.dirs().metadataDir().absence().isEmpty()) {
                AtomicFile.replace(room.dirs().disk(), file(), SealedText.format(lines));
            }
        } catch (IOException refused) {
            LOG.debug("Could not write {}; trying again later", file(), refused);
            writeSoon();
        }
    }
}
