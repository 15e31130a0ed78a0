package io.ottla.broker.cli.mirror;

import io.ottla.broker.mirror.report.KeeperReport;
import io.ottla.broker.mirror.report.MirrorField;
import io.ottla.broker.mirror.report.PartitionReport;
import io.ottla.broker.mirror.source.MirrorChoice;
import io.ottla.broker.peer.client.ClientClock;
import io.ottla.broker.peer.client.Configs;
import io.ottla.broker.peer.client.LastingException;
import io.ottla.broker.peer.client.Patience;
import io.ottla.broker.text.Names;
import io.ottla.broker.text.Words;
import io.ottla.broker.text.json.JsonObject;
import io.ottla.controller.configdef.TopicMirror;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** The command {@code ottla mirror promote}. An instance serves one run. */
public final class Promotion {
    /** The cause of a wait is told at most this often. It changes all the time while producers write. */
    private static final long TELL_EVERY_MS = 5_000;

    /** The topics' keys are read again after this time. */
    private static final long TOPICS_EVERY_MS = 2_000;

    private static final String HELD =
            "The topics are not promoted, and producers that have moved are held until they are, or until --cancel.";

    private static final String ALL_PROMOTED = "all topics are promoted already, which cannot be undone";

    private final MirrorCluster cluster;
    private final ClientClock clock;
    private final String source;
    private final Set<String> named;
    private final Consumer<String> say;
    private final Stocktaking stock;
    private final Set<String> changed = new TreeSet<>();
    private List<PartitionReport> lastReports = List.of();
    private KeeperReport lastRound = KeeperReport.BEFORE_FIRST_ROUND;
    private String told = "";
    private long toldMs;
    private boolean hasSeenStock;

    /**
     * The operator's wish.
     *
     * @param topics empty for all of the source
     * @param accepted the names of the gaps that may stay, or of their kinds
     */
    public record Order(String source, Set<String> topics, Set<String> accepted) {
        boolean isWhole() {
            return topics.isEmpty();
        }
    }

    public Promotion(MirrorCluster cluster, Order order, Consumer<String> say) {
        this.cluster = cluster;
        this.clock = cluster.clock();
        this.source = order.source();
        this.named = order.topics();
        this.say = say;
        this.stock = new Stocktaking(cluster, order, say);
    }

    /** Takes stock, and refuses where a planned promotion would. Changes nothing. */
    public void rehearse() throws IOException, InterruptedException {
        check();
        if (!open().isEmpty() && !takeStock()) {
            throw new LastingException("no inventory could be taken; 'ottla mirror status' shows the problems");
        }
        say.accept("Nothing was changed.");
    }

    /** Returns false if the brokers cannot take stock at present. */
    private boolean takeStock() throws IOException, InterruptedException {
        Survey survey = stock.awaitFresh();
        boolean isFresh = stock.isFresh(survey, clock.steadyMs());
        List<MirrorCluster.Topic> topics = open();
        if (isFresh) {
            stock.checkCopying(survey, namesOf(topics));
            stock.check(survey, topics, "Nothing was changed.");
        }
        stock.tell(survey, topics);
        return isFresh;
    }

    /**
     * Makes producers wait in place of an error, so that they can move before the promotion. It goes on without a stock,
     * since {@link #now} may follow.
     */
    public void prepare() throws IOException, InterruptedException {
        check();
        if (!open().isEmpty()) {
            takeStock();
        }
        moveAll(TopicMirror.State.PROMOTING);
        say.accept("Producers of " + Words.some(changed.size(), "topic")
                + " are told to retry now. Move them, and promote" + " before their delivery.timeout.ms has passed.");
    }

    public void cancel() throws IOException, InterruptedException {
        check();
        moveAll(TopicMirror.State.COPYING);
        if (changed.isEmpty()) {
            throw new LastingException(ALL_PROMOTED);
        }
        say.accept("The copying of " + Words.some(changed.size(), "topic") + " goes on, and producers get an error.");
    }

    public void rehearseCancel() throws IOException {
        check();
        if (open().isEmpty()) {
            throw new LastingException(ALL_PROMOTED);
        }
        say.accept("The copying of " + Words.some(open().size(), "topic") + " would go on. Nothing was changed.");
    }

    private void moveAll(TopicMirror.State state) throws IOException, InterruptedException {
        cluster.patiently(() -> move(open(), state));
    }

    /** Promotes at once, and says what is lost. */
    public void now() throws IOException, InterruptedException {
        check();
        cluster.patiently(this::endChoice);
        cluster.patiently(() -> {
            List<MirrorCluster.Topic> topics = open();
            tellLosses(topics);
            move(topics, TopicMirror.State.PROMOTED);
        });
        tellEnd();
    }

    /** Says what {@link #now} would lose. */
    public void rehearseNow() throws IOException, InterruptedException {
        check();
        cluster.patiently(() -> tellLosses(open()));
        say.accept("Nothing was changed.");
    }

    private void tellLosses(List<MirrorCluster.Topic> topics) throws IOException {
        if (!topics.isEmpty() && lastReports.isEmpty()) {
            Survey survey = cluster.survey(MirrorField.Extras.STOCK);
            remember(survey, topics);
            stock.tellLast(survey, topics);
            Losses.of(topics, survey, source, clock.nowMs()).forEach(say);
        }
    }

    /** Promotes when the mirrors have all records and offsets. Waits as long as that takes. */
    public void planned(long quietMs) throws IOException, InterruptedException {
        check();
        Readiness readiness = new Readiness(source, named.isEmpty());
        Patience endless = new Patience(clock, Long.MAX_VALUE);
        for (boolean isOver = false; !isOver; ) {
            isOver = endless.ask(() -> advance(readiness, quietMs), passing -> tellWait(passing.getMessage()));
        }
        if (!lastRound.activeGroups().isEmpty()) {
            say.accept("These groups still have members at the source: " + Names.shown(lastRound.activeGroups())
                    + ". Stop them there. Their later commits are not copied, so they get those records again here.");
        }
        tellEnd();
    }

    /** Reads the topics, and watches them for a while. Returns true if none is left to promote. */
    private boolean advance(Readiness readiness, long quietMs) throws IOException, InterruptedException {
        List<MirrorCluster.Topic> topics = openBesidesChanged();
        if (topics.isEmpty()) {
            checkChoice();
            endChoice();
            // The brokers may have added a topic meanwhile.
            return openBesidesChanged().isEmpty();
        }
        cluster.move(
                topics.stream()
                        .filter(topic -> topic.mirror().state() == TopicMirror.State.COPYING)
                        .toList(),
                TopicMirror.State.PROMOTING);
        for (long endMs = clock.steadyMs() + TOPICS_EVERY_MS; clock.steadyMs() < endMs; ) {
            long askedMs = clock.steadyMs();
            boolean wantsStock = !hasSeenStock || readiness.isQuiet();
            Survey survey = cluster.survey(wantsStock ? MirrorField.Extras.renewing(source) : MirrorField.Extras.NONE);
            var reports = survey.partitions();
            long waitMs = quietMs
                    + topics.stream()
                            .mapToLong(topic -> topic.hiddenMs(reports))
                            .max()
                            .orElseThrow();
            Optional<String> obstacle = readiness.obstacle(survey, namesOf(topics), waitMs, askedMs, clock.steadyMs());
            if (stock.isFresh(survey, askedMs)) {
                hasSeenStock = true;
                stock.check(survey, topics, HELD);
            }
            if (obstacle.isEmpty() && wantsStock) {
                remember(survey, topics);
                stock.tell(survey, topics);
                move(topics, TopicMirror.State.PROMOTED);
                return false;
            }
            obstacle.ifPresent(this::tellWait);
            clock.sleep(MirrorCluster.POLL_MS);
        }
        return false;
    }

    /** After promotions of single topics, a chosen topic may still lack its mirror. */
    private void checkChoice() throws IOException, InterruptedException {
        if (named.isEmpty()
                && changed.isEmpty()
                && cluster.survey()
                        .of(source)
                        .anyMatch(report -> !report.pattern().isEmpty())) {
            Survey survey = stock.awaitFresh();
            if (stock.isFresh(survey, clock.steadyMs())) {
                stock.check(survey, List.of(), "Nothing was changed.");
            }
        }
    }

    private void check() throws IOException {
        Set<String> all = namesOf(ofSource());
        if (all.isEmpty()) {
            throw new LastingException("no topic is a mirror of " + source
                    + "; 'ottla mirror status' lists the sources. The user needs DescribeConfigs on the topics");
        }
        for (String name : named) {
            if (!all.contains(name)) {
                throw new LastingException("the topic " + name + " is no mirror of " + source);
            }
        }
    }

    private List<MirrorCluster.Topic> ofSource() throws IOException {
        return cluster.topics().stream()
                .filter(topic -> topic.mirror().source().name().equals(source))
                .toList();
    }

    private List<MirrorCluster.Topic> open() throws IOException {
        return ofSource().stream()
                .filter(topic -> !topic.mirror().isPromoted() && (named.isEmpty() || named.contains(topic.name())))
                .toList();
    }

    /** The asked broker may not know of the promotion yet. */
    private List<MirrorCluster.Topic> openBesidesChanged() throws IOException {
        return open().stream().filter(topic -> !changed.contains(topic.name())).toList();
    }

    private static Set<String> namesOf(List<MirrorCluster.Topic> topics) {
        return topics.stream().map(MirrorCluster.Topic::name).collect(Collectors.toCollection(TreeSet::new));
    }

    private void move(List<MirrorCluster.Topic> topics, TopicMirror.State state) throws IOException {
        cluster.move(topics, state);
        changed.addAll(namesOf(topics));
    }

    /** Ends the adding of new topics, after a promotion of the whole source. */
    private void endChoice() throws IOException {
        if (named.isEmpty()) {
            cluster.configure(List.of(Configs.Edit.DELETE.of(MirrorChoice.key(source, MirrorChoice.TOPICS), null)));
        }
    }

    private void remember(Survey survey, List<MirrorCluster.Topic> topics) {
        Set<String> names = namesOf(topics);
        lastReports = survey.partitions().values().stream()
                .filter(one -> names.contains(one.partition().topic()))
                .toList();
        lastRound = survey.keeper(source).orElse(KeeperReport.BEFORE_FIRST_ROUND);
    }

    private void tellWait(String cause) {
        if (!cause.equals(told) && (told.isEmpty() || clock.steadyMs() - toldMs >= TELL_EVERY_MS)) {
            told = cause;
            toldMs = clock.steadyMs();
            say.accept("Waiting: " + cause);
        }
    }

    private void tellEnd() {
        say.accept(
                changed.isEmpty()
                        ? "All topics are promoted."
                        : "Promoted " + Words.some(changed.size(), "topic") + ": " + Names.shown(changed)
                                + ". Clients can write here now.");
    }

    /** The topics that this run has changed, and their state just before a promotion. */
    public JsonObject toJson() {
        return stock.addTo(new JsonObject()
                .putTexts("topics", changed)
                .put("partitions", lastReports, PartitionReport::toJson)
                .putKnown("offsetsAgeMs", lastRound.roundAgeMs())
                .putTexts("activeGroups", lastRound.activeGroups()));
    }
}
