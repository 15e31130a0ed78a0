package io.ottla.broker.provision.format;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.ottla.broker.provision.plan.Declared;
import io.ottla.broker.text.LogText;
import io.ottla.controller.configdef.ConfigDefinitions;
import io.ottla.controller.configdef.ConfigKey;
import io.ottla.controller.configdef.ConfigType;
import io.ottla.controller.decide.TopicNames;
import io.ottla.controller.team.Team;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads the resources in a list of documents, once. */
final class ResourceReader {
    private static final String SECRET = "Secret";

    private final List<Field> resources;
    private final List<Field> secrets;
    private final Consumer<String> skipped;

    /** The place of each resource so far. */
    private final Map<String, String> places = new HashMap<>();

    ResourceReader(List<Field> documents, Consumer<String> skipped) {
        Map<Boolean, List<Field>> bySecrecy = documents.stream()
                .flatMap(each -> isList(each) ? each.get("items").items().stream() : Stream.of(each))
                .collect(Collectors.partitioningBy(each -> kindOf(each).equals(SECRET)));
        this.resources = bySecrecy.get(false);
        this.secrets = bySecrecy.get(true);
        this.skipped = skipped;
    }

    List<Field> secrets() {
        return secrets;
    }

    /** @param passwords returns the password that a user's field names */
    Declared read(Function<Field, String> passwords) {
        List<Declared.Topic> topics = new ArrayList<>();
        List<Declared.User> users = new ArrayList<>();
        List<Declared.Group> groups = new ArrayList<>();
        List<Declared.TeamAt> teams = new ArrayList<>();
        // A Secret whose kind is encrypted too would otherwise count as missing.
        resources.stream().filter(each -> kindOf(each).startsWith("ENC[")).forEach(StandIns::refuseEncrypted);
        for (Field resource : resources) {
            Optional<Kind> kind = Kind.of(resource);
            if (kind.isEmpty()) {
                skip(resource, "Ottla has no use for the kind " + kindOf(resource));
            } else if (isUnmanaged(resource)) {
                skip(resource, "it has the annotation strimzi.io/managed: false");
            } else {
                switch (kind.get()) {
                    case TOPIC -> topic(resource).ifPresent(topics::add);
                    case USER -> users.add(user(resource, passwords));
                    case GROUP -> groups.add(group(resource));
                    case TEAM -> teams.add(team(resource));
                }
            }
        }
        return new Declared(List.copyOf(topics), List.copyOf(users), List.copyOf(groups), List.copyOf(teams));
    }

    static Field nameOf(Field resource) {
        return resource.get("metadata").get("name");
    }

    private static String kindOf(Field resource) {
        return resource.get("kind").text();
    }

    private static boolean isList(Field document) {
        return kindOf(document).endsWith("List") && document.find("items").isPresent();
    }

    private static boolean isUnmanaged(Field resource) {
        return resource.get("metadata")
                .find("annotations")
                .flatMap(annotations -> annotations.find("strimzi.io/managed"))
                .filter(managed -> managed.text().equals("false"))
                .isPresent();
    }

    private Optional<Declared.Topic> topic(Field resource) {
        Field spec = resource.get("spec").only("topicName", "partitions", "replicas", "config");
        Field named = spec.find("topicName").orElseGet(() -> nameOf(resource));
        String name = TopicList.checkedName(named.place(), named.name());
        if (TopicNames.isKeptByBrokers(name)) {
            // Older operators of Strimzi have made resources for these topics, too.
            skip(resource, "the brokers keep " + name + " themselves");
            return Optional.empty();
        }
        claim("the topic " + name, resource);
        return Optional.of(new Declared.Topic(
                resource.place(),
                name,
                count(spec, "partitions", Integer.MAX_VALUE),
                count(spec, "replicas", Short.MAX_VALUE),
                spec.find("config").map(fields -> config(fields, ConfigDefinitions.topic()))));
    }

    private Declared.User user(Field resource, Function<Field, String> passwords) {
        Declared.User user = UserFormat.read(resource, passwords);
        claim("the user " + user.name(), resource);
        return user;
    }

    private Declared.Group group(Field resource) {
        String name = nameOf(resource).name();
        claim("the group " + name, resource);
        Optional<Field> config = resource.get("spec").only("config").find("config");
        return new Declared.Group(
                resource.place(), name, config.map(fields -> config(fields, ConfigDefinitions.group())));
    }

    private Declared.TeamAt team(Field resource) {
        Field spec = resource.get("spec")
                .only("topicPrefix", Team.OWNER, Team.MAX_PARTITIONS, Team.MAX_BYTES, Team.MIN_REPLICAS);
        try {
            Team team = new Team(
                    spec.get("topicPrefix").name(),
                    spec.find(Team.OWNER).orElseGet(() -> nameOf(resource)).name(),
                    count(spec, Team.MAX_PARTITIONS, Integer.MAX_VALUE),
                    spec.find(Team.MAX_BYTES).stream().mapToLong(Field::size).findFirst(),
                    count(spec, Team.MIN_REPLICAS, Short.MAX_VALUE));
            claim("the prefix '" + team.prefix() + "'", resource);
            return new Declared.TeamAt(resource.place(), team);
        } catch (IllegalArgumentException wrong) {
            throw spec.wrong(wrong.getMessage());
        }
    }

    private static OptionalInt count(Field spec, String key, int max) {
        return spec.find(key).stream().mapToInt(field -> field.count(max)).findFirst();
    }

    private static Map<String, String> config(Field config, ConfigDefinitions keys) {
        Map<String, String> values = new TreeMap<>();
        config.entries().forEach((key, field) -> {
            String value = PlainValues.setting(
                    field, keys.find(key).map(ConfigKey::type).orElse(ConfigType.STRING));
            if ((key + value).getBytes(UTF_8).length > Short.MAX_VALUE) {
                throw field.wrong("this setting is too long for the protocol");
            }
            values.put(key, SettingUnits.plainIfValid(key, value));
        });
        return values;
    }

    private void claim(String subject, Field resource) {
        String first = places.putIfAbsent(subject, resource.place());
        if (first != null) {
            throw resource.wrong(subject + " is already declared in " + first);
        }
    }

    private void skip(Field resource, String reason) {
        skipped.accept(resource.place() + " is skipped: " + LogText.printable(reason));
    }
}
