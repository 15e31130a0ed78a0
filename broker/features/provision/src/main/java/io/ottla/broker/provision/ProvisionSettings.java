package io.ottla.broker.provision;

import io.ottla.broker.config.ForeignClasses;
import io.ottla.broker.config.NodeConfig;
import io.ottla.broker.config.OttlaKeys;
import io.ottla.broker.config.QuorumSettings;
import io.ottla.broker.config.SettingValue;
import io.ottla.broker.config.SettingsException;
import io.ottla.broker.provision.format.ResourceFiles;
import io.ottla.broker.provision.format.TopicList;
import io.ottla.broker.provision.format.WrongDeclarationException;
import io.ottla.broker.provision.plan.BriefRetention;
import io.ottla.broker.provision.plan.Declared;
import io.ottla.broker.text.LogText;
import io.ottla.controller.access.Acl;
import io.ottla.controller.access.Hosts;
import io.ottla.controller.configdef.ConfigDefinitions;
import io.ottla.controller.configdef.InvalidConfigException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Consumer;

/** Reads what a broker adds to its cluster at the start. Loaded only if {@link ProvisionKeys#declaresResources}. */
public final class ProvisionSettings {
    /** The place of the topics from this variable. Old Compose files may carry it unnoticed, so it stops no start. */
    public static final String VARIABLE = "KAFKA_CREATE_TOPICS";

    private static final List<String> REPLICATION_FACTORS =
            List.of("default.replication.factor", "offsets.topic.replication.factor");

    private final Map<String, String> given;
    private final QuorumSettings quorum;
    private final Consumer<String> warnings;
    private final int replicasMax;
    private final Map<String, Declared.Topic> topics = new LinkedHashMap<>();

    private ProvisionSettings(Map<String, String> given, QuorumSettings quorum, Consumer<String> warnings) {
        this.given = given;
        this.quorum = quorum;
        this.warnings = warnings;
        this.replicasMax = replicasMaxIn(given);
    }

    private static int replicasMaxIn(Map<String, String> given) {
        String allowed = "a number of replicas, from 1";
        long max = OttlaKeys.number(given, OttlaKeys.PROVISION_MAX_REPLICAS, allowed)
                .orElse(Integer.MAX_VALUE);
        if (max == 0) {
            throw SettingsException.wrong(OttlaKeys.PROVISION_MAX_REPLICAS, "0", allowed);
        }
        return (int) Math.min(max, Integer.MAX_VALUE);
    }

    /** Reads the files again. Their warnings are among those of the settings. */
    public static Declared of(NodeConfig settings) {
        return read(settings.configs().given(), settings.controller().quorum(), warning -> {});
    }

    /** @throws SettingsException when a value or a file is wrong */
    static Declared read(Map<String, String> given, QuorumSettings quorum, Consumer<String> warnings) {
        try {
            return new ProvisionSettings(given, quorum, warnings).all();
        } catch (WrongDeclarationException e) {
            throw new SettingsException(e.getMessage());
        }
    }

    private Declared all() {
        Declared inFiles = inFiles();
        inFiles.topics().forEach(this::add);
        inFiles.groups().forEach(group -> checkConfig(group.place(), ConfigDefinitions.group(), group.config()));
        if (inFiles.hasAcls() && !quorum.isOpen() && ForeignClasses.hasAuthorizer(given)) {
            throw new WrongDeclarationException(
                    OttlaKeys.PROVISION_FILES,
                    "a single node cannot give ACLs to an authorizer from a plug-in; use 'ottla apply'");
        }
        if (!ForeignClasses.hasAuthorizer(given)) {
            inFiles.users().forEach(this::warnOfHosts);
        }
        for (String entry : TopicList.entries(given.getOrDefault(OttlaKeys.PROVISION_TOPICS, ""), ",")) {
            add(TopicList.topic(OttlaKeys.PROVISION_TOPICS, entry));
        }
        addFromVariable();
        return new Declared(List.copyOf(topics.values()), inFiles.users(), inFiles.groups(), inFiles.teams());
    }

    private void warnOfHosts(Declared.User user) {
        user.acls().orElse(List.of()).stream()
                .map(Acl::host)
                .distinct()
                .filter(host -> !Hosts.matchesAnyClient(host))
                .forEach(host -> warnings.accept(user.place() + ": an ACL with the host " + LogText.quoted(host)
                        + " allows and denies nothing, since that is neither *, an IP address nor a valid range"));
    }

    private Declared inFiles() {
        String names = given.getOrDefault(OttlaKeys.PROVISION_FILES, "");
        if (names.isBlank()) {
            return Declared.NOTHING;
        }
        try {
            List<Path> paths = Arrays.stream(names.split(",", -1))
                    .filter(name -> !name.isBlank())
                    .map(name -> Path.of(name.strip()))
                    .toList();
            ResourceFiles files = new ResourceFiles();
            paths.forEach(files::add);
            Declared declared =
                    files.read(paths.stream().filter(Files::isDirectory).toList(), warnings);
            if (declared.isEmpty()) {
                warnings.accept(OttlaKeys.PROVISION_FILES + ": there is no topic, user or group in " + names);
            }
            return declared;
        } catch (InvalidPathException e) {
            throw SettingsException.wrong(OttlaKeys.PROVISION_FILES, names, "files or folders, separated by commas");
        }
    }

    private void addFromVariable() {
        // A separator that is a blank arrives as an empty value.
        String separators = given.getOrDefault(OttlaKeys.CREATE_TOPICS_SEPARATOR, ",");
        String list = SettingValue.cleaned(given.getOrDefault(OttlaKeys.CREATE_TOPICS, ""));
        for (String entry : TopicList.entries(list, separators.isEmpty() ? ", " : separators)) {
            try {
                add(fitted(TopicList.topic(VARIABLE, entry)));
            } catch (WrongDeclarationException e) {
                warnings.accept(e.getMessage() + "; this entry is ignored");
            }
        }
    }

    private Declared.Topic fitted(Declared.Topic topic) {
        if (topic.replicas().orElse(1) == 1 || expectsOtherBrokers()) {
            return topic;
        }
        warnings.accept(VARIABLE + ": " + tooManyReplicas(topic) + ": Ottla uses 1");
        return new Declared.Topic(topic.place(), topic.name(), topic.partitions(), OptionalInt.of(1), topic.config());
    }

    /** Most single containers name themselves as the only controller. Only their other settings tell if brokers follow. */
    private boolean expectsOtherBrokers() {
        return quorum.hasOthers()
                || (quorum.isOpen()
                        && REPLICATION_FACTORS.stream()
                                .anyMatch(key -> Integer.parseInt(
                                                given.getOrDefault(key, "1").trim())
                                        > 1));
    }

    private void add(Declared.Topic declared) {
        Declared.Topic topic = declared.withReplicasAtMost(replicasMax);
        if (!quorum.isOpen() && topic.replicas().orElse(1) > 1) {
            throw new WrongDeclarationException(
                    topic.place(),
                    tooManyReplicas(topic) + "; leave the replicas out, or set " + OttlaKeys.PROVISION_MAX_REPLICAS
                            + "=1");
        }
        checkConfig(topic.place(), ConfigDefinitions.topic(), topic.config());
        BriefRetention.harms(topic.config().orElse(Map.of()))
                .forEach(harm -> warnings.accept(topic.place() + ": in the topic " + topic.name() + ", " + harm
                        + ", and may lack a unit, as in 7d or 10GB"));
        Declared.Topic first = topics.putIfAbsent(topic.name(), topic);
        if (first != null) {
            throw new WrongDeclarationException(
                    topic.place(), "the topic " + topic.name() + " is already declared in " + first.place());
        }
    }

    private static String tooManyReplicas(Declared.Topic topic) {
        return "the topic " + topic.name() + " has " + topic.replicas().orElseThrow()
                + " replicas, but this node is alone";
    }

    /** The controller checks this too, but a broker of a cluster hears of that only when it already serves. */
    private static void checkConfig(String place, ConfigDefinitions keys, Optional<Map<String, String>> config) {
        try {
            config.orElse(Map.of())
                    .forEach((name, text) -> keys.find(name)
                            .orElseThrow(
                                    () -> new WrongDeclarationException(place, "unknown key " + LogText.quoted(name)))
                            .parse(text));
        } catch (InvalidConfigException e) {
            throw new WrongDeclarationException(place, LogText.printable(e.getMessage()));
        }
    }
}
