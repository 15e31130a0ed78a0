package io.ottla.broker.provision.plan;

import io.ottla.controller.configdef.BrokerConfigs;
import io.ottla.controller.configdef.ConfigDefinitions;
import io.ottla.controller.configdef.ConfigKey;
import io.ottla.controller.configdef.InvalidConfigException;
import io.ottla.controller.configdef.OttlaConfigKeys;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;

/**
 * A setting that keeps records safe, so that a weaker value needs the user's consent.
 *
 * @param weakening tells if the second of two parsed values is weaker than the first
 * @param effect completes the sentence about a weaker value
 */
record Safeguard(BiPredicate<Object, Object> weakening, String effect) {
    private static final BiPredicate<Object, Object> TURNED_OFF = along(true, false);
    private static final BiPredicate<Object, Object> TURNED_ON = along(false, true);
    private static final BiPredicate<Object, Object> LOOSENED = along("full", "id", "none");
    private static final String DELETES = "may delete records";
    private static final String LOSES = "may lose records in a failure";
    private static final String MISDATES = "lets wrong timestamps decide the retention";
    private static final String MISFITS = "lets in records that fit no schema";
    private static final String NO_LETTERS = "ends its dead letters";

    static final Map<String, Safeguard> OF_TOPICS = Map.ofEntries(
            guard("retention.ms", Safeguard::lowered, DELETES),
            guard("retention.bytes", Safeguard::lowered, DELETES),
            guard("delete.retention.ms", Safeguard::lowered, DELETES),
            guard("min.compaction.lag.ms", Safeguard::lowered, DELETES),
            guard("max.compaction.lag.ms", Safeguard::raised, "keeps erased records for longer"),
            guard("cleanup.policy", Safeguard::otherPolicies, "changes the records that are kept"),
            guard("min.insync.replicas", Safeguard::lowered, LOSES),
            guard("flush.messages", Safeguard::raised, LOSES),
            guard(OttlaConfigKeys.ACKS_ALL_FLUSH, TURNED_OFF, LOSES),
            guard("flush.ms", Safeguard::raised, LOSES),
            guard("unclean.leader.election.enable", TURNED_ON, LOSES),
            guard("message.timestamp.type", along("LogAppendTime", "CreateTime"), MISDATES),
            guard("message.timestamp.before.max.ms", Safeguard::raised, MISDATES),
            guard("message.timestamp.after.max.ms", Safeguard::raised, MISDATES),
            guard("remote.storage.enable", TURNED_OFF, "ends its tiered storage"),
            guard("remote.log.copy.disable", TURNED_ON, "ends its uploads to tiered storage"),
            guard("errors.deadletterqueue.group.enable", TURNED_OFF, NO_LETTERS),
            guard(OttlaConfigKeys.DELETION_PROTECTION, TURNED_OFF, "ends its protection from deletion"),
            guard(OttlaConfigKeys.KEY_VALIDATION, LOOSENED, MISFITS),
            guard(OttlaConfigKeys.VALUE_VALIDATION, LOOSENED, MISFITS),
            guard(OttlaConfigKeys.DELIVERY_DELAY_MS, Safeguard::lowered, "delivers waiting records early"));

    static final Map<String, Safeguard> OF_GROUPS = Map.ofEntries(
            guard("errors.deadletterqueue.topic.name", Safeguard::emptied, "ends its dead letters in that topic"),
            guard(
                    "errors.deadletterqueue.copy.record.enable",
                    TURNED_OFF,
                    "leaves the records out of its dead letters"),
            guard(OttlaConfigKeys.DEAD_LETTERS, TURNED_OFF, NO_LETTERS),
            guard("share.delivery.count.limit", Safeguard::lowered, "may give up on records sooner"),
            guard("share.isolation.level", along("read_committed", "read_uncommitted"), "delivers aborted records"),
            guard(OttlaConfigKeys.SHARE_ORDER, along("key", "none"), "ends its order by key"));

    /** Describes the harm of a change between two effective values. An absent value is a default that was not told. */
    static Optional<String> harmInTopic(Edit<String> edit) {
        boolean inherits = BrokerConfigs.brokerKeyOfTopic(edit.key()).isPresent();
        return Optional.ofNullable(OF_TOPICS.get(edit.key()))
                .flatMap(guard -> guard.harm(ConfigDefinitions.topic().get(edit.key()), inherits, edit));
    }

    /** A key's first value does no harm, since groups are declared before they exist. */
    static Optional<String> harmInGroup(Edit<String> edit) {
        boolean inherits = BrokerConfigs.brokerKeyOfGroup(edit.key()).isPresent();
        return Optional.ofNullable(OF_GROUPS.get(edit.key()))
                .filter(guard -> edit.before().isPresent())
                .flatMap(guard -> guard.harm(ConfigDefinitions.group().get(edit.key()), inherits, edit));
    }

    /** @param inherits true if the key's default depends on the brokers' settings */
    private Optional<String> harm(ConfigKey key, boolean inherits, Edit<String> edit) {
        Optional<String> fixedDefault = inherits ? Optional.empty() : Optional.of(key.defaultText());
        Optional<String> before = edit.before().or(() -> fixedDefault);
        Optional<String> after = edit.after().or(() -> fixedDefault);
        return before.isEmpty() || after.isEmpty() || weakens(key, before.get(), after.get())
                ? Optional.of(key.name() + " goes from " + shown(before) + " to " + shown(after) + ", which " + effect)
                : Optional.empty();
    }

    private boolean weakens(ConfigKey key, String before, String after) {
        try {
            return weakening.test(
                    key.type().parse(key.name(), before), key.type().parse(key.name(), after));
        } catch (InvalidConfigException leftToTheClusterToRefuse) {
            return false;
        }
    }

    private static String shown(Optional<String> value) {
        return value.map(text -> text.isEmpty() ? "nothing" : text).orElse("the brokers' default");
    }

    private static Map.Entry<String, Safeguard> guard(
            String key, BiPredicate<Object, Object> weakening, String effect) {
        return Map.entry(key, new Safeguard(weakening, effect));
    }

    /** @param values from the safest to the weakest */
    private static BiPredicate<Object, Object> along(Object... values) {
        List<Object> order = List.of(values);
        return (before, after) -> order.indexOf(after) > order.indexOf(before);
    }

    private static boolean lowered(Object before, Object after) {
        return limit(after) < limit(before);
    }

    private static boolean raised(Object before, Object after) {
        return limit(after) > limit(before);
    }

    private static boolean emptied(Object before, Object after) {
        return !before.equals("") && after.equals("");
    }

    private static long limit(Object number) {
        long limit = ((Number) number).longValue();
        return limit < 0 ? Long.MAX_VALUE : limit;
    }

    private static boolean otherPolicies(Object before, Object after) {
        return !Set.<Object>copyOf((List<?>) before).equals(Set.<Object>copyOf((List<?>) after));
    }
}
