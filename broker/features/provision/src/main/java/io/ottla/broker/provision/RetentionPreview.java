package io.ottla.broker.provision;

import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.peer.client.Configs;
import io.ottla.broker.peer.client.Reply;
import io.ottla.broker.peer.client.Topics;
import io.ottla.broker.provision.loss.LossSurvey;
import io.ottla.broker.provision.loss.RecordLoss;
import io.ottla.broker.provision.plan.Change;
import io.ottla.controller.configdef.InvalidConfigException;
import io.ottla.controller.configdef.RetentionLimits;
import io.ottla.controller.decide.TopicNames;
import io.ottla.controller.image.ConfigResource;
import java.io.IOException;
import java.time.ZoneId;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Tells which records a change of settings deletes: a lower retention, or the policy {@code delete}. The new value may
 * be a topic's own, or a default of the brokers. Any other change costs no request. For one use.
 */
public final class RetentionPreview {
    private final BrokerCalls brokers;
    private final long nowMs;

    /** For each topic whose settings become stricter, the limits that are new. */
    private final Map<String, RetentionLimits> limits = new TreeMap<>();

    /** The topics whose new settings the user may not read. */
    private final Set<String> hidden = new HashSet<>();

    private Optional<Map<String, String>> defaults = Optional.empty();

    /** The sentences for the user about a loss. */
    public record Told(RecordLoss loss, String text) {}

    private record Wish(Map<String, String> set, Set<String> unset) {
        boolean mayMatter() {
            return Stream.concat(set.keySet().stream(), unset.stream()).anyMatch(RetentionLimits::dependOn);
        }
    }

    public RetentionPreview(BrokerCalls brokers, long nowMs) {
        this.brokers = brokers;
        this.nowMs = nowMs;
    }

    /** Returns a note for each topic whose settings become stricter, even if it loses no record. */
    public List<String> notesOn(List<Change> changes) throws IOException {
        Map<String, Wish> wishes = new TreeMap<>();
        for (Change change : changes) {
            if (change instanceof Change.Configure configure && change.stage() == Change.Stage.CONFIGURE_TOPIC) {
                Wish wish = new Wish(new HashMap<>(), new HashSet<>());
                for (var edit : configure.edits()) {
                    edit.after()
                            .ifPresentOrElse(
                                    value -> wish.set.put(edit.key(), value), () -> wish.unset.add(edit.key()));
                }
                wishes.put(change.name(), wish);
            }
        }
        compareTopics(wishes);
        return losses().entrySet().stream()
                .map(each -> told("the topic " + each.getKey(), each.getValue()).text())
                .toList();
    }

    /** Empty unless the settings of a topic become stricter. */
    public Optional<Told> of(ConfigResource resource, Map<String, String> set, Set<String> unset) throws IOException {
        Wish wish = new Wish(set, unset);
        if (resource.type() == ConfigResource.Type.TOPIC) {
            compareTopics(Map.of(resource.name(), wish));
            return losses().values().stream().findFirst().map(loss -> told("the topic " + resource.name(), loss));
        }
        if (resource.type() == ConfigResource.Type.BROKER && wish.mayMatter() && compareDefaults(resource, wish)) {
            return Optional.of(told("the topics with this default", RecordLoss.sum(losses().values())));
        }
        return Optional.empty();
    }

    private static Told told(String topics, RecordLoss loss) {
        return new Told(loss, loss.text("In " + topics + ", the new retention", ZoneId.systemDefault()));
    }

    private void compareTopics(Map<String, Wish> wishes) throws IOException {
        var names = wishes.keySet().stream().filter(name -> wishes.get(name).mayMatter());
        for (Configs.Described topic : described(names.toList())) {
            Wish wish = wishes.get(topic.resource().name());
            Map<String, String> after = topic.values();
            for (String key : topic.values(entry -> topic.isOwn(entry) && wish.unset.contains(entry.name()))
                    .keySet()) {
                // The synonyms of a topic's key lack a retention in hours or minutes.
                String inherited = topic.inherited().get(key);
                after.put(key, inherited == null ? defaults().get(key) : inherited);
            }
            after.values().removeIf(Objects::isNull);
            after.putAll(wish.set);
            compare(topic.resource().name(), topic.values(), after);
        }
    }

    private Map<String, String> defaults() throws IOException {
        if (defaults.isEmpty()) {
            defaults = Optional.of(new Survey(brokers).topicDefaults(Topics.none(brokers)));
        }
        return defaults.get();
    }

    /** Returns false if the defaults become no stricter. The change of one broker counts like that of all. */
    private boolean compareDefaults(ConfigResource resource, Wish wish) throws IOException {
        Optional<SettingSurvey.Defaults> change = new SettingSurvey(brokers)
                .defaults(resource, wish.set, wish.unset)
                .filter(both -> RetentionLimits.of(both.after()).areStricterThan(RetentionLimits.of(both.before())));
        if (change.isEmpty()) {
            return false;
        }
        for (Configs.Described topic : described(Topics.ids(Topics.all(brokers)).keySet())) {
            Map<String, String> before = new HashMap<>(change.get().before());
            Map<String, String> after = new HashMap<>(change.get().after());
            before.putAll(topic.values(topic::isOwn));
            after.putAll(topic.values(topic::isOwn));
            compare(topic.resource().name(), before, after);
        }
        return true;
    }

    /** Leaves out the coordinators' topics, which know no retention, and the topics that are missing or hidden. */
    private List<Configs.Described> described(Collection<String> names) throws IOException {
        var resources =
                names.stream().filter(name -> !TopicNames.isInternal(name)).map(ConfigResource::topic);
        var replies = Configs.withSynonyms(brokers, resources.toList(), RetentionLimits.KEYS);
        replies.stream()
                .filter(Reply::isForbidden)
                .forEach(reply -> hidden.add(reply.value().resource().name()));
        return replies.stream().filter(Reply::isOk).map(Reply::value).toList();
    }

    private void compare(String topic, Map<String, String> valuesBefore, Map<String, String> valuesAfter) {
        if (!valuesAfter.keySet().containsAll(RetentionLimits.KEYS)) {
            hidden.add(topic);
            return;
        }
        try {
            RetentionLimits before = RetentionLimits.of(valuesBefore);
            RetentionLimits after = RetentionLimits.of(valuesAfter);
            if (after.areStricterThan(before)) {
                limits.put(topic, after.beyond(before));
            }
        } catch (InvalidConfigException leftToTheClusterToRefuse) {
            // A refused change deletes nothing.
        }
    }

    private Map<String, RecordLoss> losses() throws IOException {
        Map<String, RecordLoss> losses = new TreeMap<>(LossSurvey.ofRetention(brokers, limits, nowMs));
        hidden.forEach(topic -> losses.put(topic, RecordLoss.unknown(RecordLoss.Doubt.SETTINGS)));
        return losses;
    }
}
