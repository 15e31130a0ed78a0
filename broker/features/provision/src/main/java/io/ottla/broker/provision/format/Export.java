package io.ottla.broker.provision.format;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.ottla.broker.peer.client.Quotas;
import io.ottla.broker.provision.plan.AclWords;
import io.ottla.broker.provision.plan.Change;
import io.ottla.broker.provision.plan.Declared;
import io.ottla.broker.provision.plan.Found;
import io.ottla.controller.access.Acl;
import io.ottla.controller.access.ResourceKind;
import io.ottla.controller.image.ClientQuotasImage.Entity;
import io.ottla.controller.team.Team;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.CRC32;

/** Writes a cluster's state as resources. Equal states give equal text, and the text is ASCII. Pure. */
public final class Export {
    /** Text that each version of YAML takes for a string without quotes. */
    private static final Pattern PLAIN = Pattern.compile("(?i)(?!(?:y|n|yes|no|on|off|true|false|null)$)[a-z][\\w.-]*");

    private static final Pattern KUBERNETES_NAME =
            Pattern.compile("(?!.*(?:\\.[.-]|-\\.))[a-z0-9](?:[a-z0-9.-]*[a-z0-9])?");

    private static final int NAME_STEM_MAX = 200;

    /** ACLs that are equal in this order differ only in their operations, and make one rule. */
    private static final Comparator<Acl> BY_RULE = Comparator.comparingInt(Acl::resourceType)
            .thenComparing(Acl::resourceName)
            .thenComparingInt(Acl::patternType)
            .thenComparingInt(Acl::permissionType)
            .thenComparing(Acl::host);

    private final List<String> lines = new ArrayList<>();
    private final List<String> leftOut = new ArrayList<>();

    public Export(Found found) {
        this(found, Set.of());
    }

    /** @param undescribed the topics whose settings are unknown. An empty {@code config} would reset them */
    public Export(Found found, Set<String> undescribed) {
        found.teams().all().forEach(this::writeTeam);
        new TreeMap<>(found.topics()).forEach((name, topic) -> {
            writeTopic(name, topic);
            if (!undescribed.contains(name)) {
                writeConfig(topic.config());
            }
        });
        Map<String, List<Acl>> acls = aclsByUser(found.acls());
        Map<String, Map<String, Double>> quotas = quotasByUser(found.quotas());
        Stream.concat(acls.keySet().stream(), quotas.keySet().stream())
                .distinct()
                .sorted()
                .forEach(user ->
                        writeUser(user, acls.getOrDefault(user, List.of()), quotas.getOrDefault(user, Map.of())));
        new TreeMap<>(found.groups()).forEach((name, group) -> writeGroup(name, group.own()));
    }

    public List<String> lines() {
        return List.copyOf(lines);
    }

    /** Describes each ACL and quota that the format cannot hold. */
    public List<String> leftOut() {
        return leftOut.stream().sorted().toList();
    }

    private Map<String, List<Acl>> aclsByUser(List<Acl> all) {
        all.stream()
                .filter(acl -> !UserFormat.canHold(acl))
                .forEach(acl -> leftOut.add("the ACL: " + AclWords.of(acl)));
        return all.stream()
                .filter(UserFormat::canHold)
                .collect(
                        Collectors.groupingBy(acl -> acl.principal().substring(Declared.User.PRINCIPAL_TYPE.length())));
    }

    private Map<String, Map<String, Double>> quotasByUser(Map<Entity, Map<String, Double>> all) {
        Map<String, Map<String, Double>> byUser = new HashMap<>();
        all.forEach((entity, limits) -> limits.forEach((key, limit) -> {
            Optional<String> user = entity.parts().getFirst().name().filter(name -> entity.equals(Quotas.ofUser(name)));
            if (user.isPresent() && UserFormat.QUOTA_FIELDS.containsKey(key) && Double.isFinite(limit)) {
                byUser.computeIfAbsent(user.get(), any -> new TreeMap<>()).put(UserFormat.QUOTA_FIELDS.get(key), limit);
            } else {
                leftOut.add("the quota " + key + "=" + Change.SetQuotas.digits(limit) + " of " + shown(entity));
            }
        }));
        return byUser;
    }

    private static String shown(Entity entity) {
        return entity.parts().stream()
                .map(part -> part.name()
                        .map(name -> "the " + part.type() + " " + name)
                        .orElse("the default " + part.type()))
                .collect(Collectors.joining(" with "));
    }

    private void begin(Kind kind, String name) {
        lines.add("---");
        lines.add("apiVersion: " + kind.newestApiVersion());
        lines.add("kind: " + kind.word());
        lines.add("metadata:");
        lines.add("  name: " + scalar(name));
        lines.add("spec:");
    }

    private void writeTeam(Team team) {
        begin(Kind.TEAM, kubernetesName(team.prefix()));
        lines.add("  topicPrefix: " + scalar(team.prefix()));
        lines.add("  " + Team.OWNER + ": " + scalar(team.owner()));
        team.limits().forEach((name, limit) -> lines.add("  " + name + ": " + limit));
    }

    private void writeTopic(String name, Found.Topic topic) {
        if (KUBERNETES_NAME.matcher(name).matches()) {
            begin(Kind.TOPIC, name);
        } else {
            begin(Kind.TOPIC, kubernetesName(name));
            lines.add("  topicName: " + scalar(name));
        }
        lines.add("  partitions: " + topic.partitions());
        lines.add("  replicas: " + topic.replicas().last());
    }

    /** The checksum keeps {@code Orders} and {@code ORDERS} apart. */
    private static String kubernetesName(String topic) {
        CRC32 checksum = new CRC32();
        checksum.update(topic.getBytes(UTF_8));
        String stem =
                topic.substring(0, Math.min(topic.length(), NAME_STEM_MAX)).toLowerCase(Locale.ROOT);
        return (stem + "-" + Long.toHexString(checksum.getValue()))
                .replaceAll("[^a-z0-9]+", "-")
                .replaceFirst("^-", "");
    }

    private void writeGroup(String name, Map<String, String> config) {
        if (!config.isEmpty()) {
            begin(Kind.GROUP, name);
            writeConfig(config);
        }
    }

    private void writeConfig(Map<String, String> config) {
        lines.add(config.isEmpty() ? "  config: {}" : "  config:");
        new TreeMap<>(config).forEach((key, value) -> lines.add("    " + scalar(key) + ": " + scalar(value)));
    }

    /** Names no login by SCRAM, since another cluster would refuse such a user without a password. */
    private void writeUser(String name, List<Acl> acls, Map<String, Double> quotas) {
        if (name.startsWith(Declared.User.COMMON_NAME) && !name.equals(Declared.User.COMMON_NAME)) {
            begin(Kind.USER, name.substring(Declared.User.COMMON_NAME.length()));
            lines.addAll(List.of("  authentication:", "    type: tls-external"));
        } else {
            begin(Kind.USER, name);
        }
        if (!acls.isEmpty()) {
            lines.addAll(List.of("  authorization:", "    type: simple", "    acls:"));
            Map<Acl, Set<String>> rules = new TreeMap<>(BY_RULE);
            acls.forEach(
                    acl -> rules.computeIfAbsent(acl, any -> new TreeSet<>()).add(AclWords.operation(acl.operation())));
            rules.forEach(this::writeRule);
        }
        if (!quotas.isEmpty()) {
            lines.add("  quotas:");
            quotas.forEach((field, limit) -> lines.add("    " + field + ": " + Change.SetQuotas.digits(limit)));
        }
    }

    private void writeRule(Acl acl, Set<String> operations) {
        lines.add("      - resource:");
        lines.add("          type: " + AclWords.kind(acl.resourceType()));
        if (acl.resourceType() != ResourceKind.CLUSTER.code()) {
            lines.add("          name: " + scalar(acl.resourceName()));
            lines.add("          patternType: " + (acl.patternType() == Acl.PREFIXED ? "prefix" : "literal"));
        }
        lines.add("        type: " + AclWords.permission(acl));
        lines.add("        host: " + scalar(acl.host()));
        lines.add("        operations: [" + String.join(", ", operations) + "]");
    }

    /** Numbers get quotes too, so that no tool rounds them. */
    private static String scalar(String text) {
        return PLAIN.matcher(text).matches()
                ? text
                : text.codePoints().mapToObj(Export::escaped).collect(Collectors.joining("", "\"", "\""));
    }

    private static String escaped(int letter) {
        if (letter < ' ' || letter > '~') {
            return Character.isBmpCodePoint(letter) ? "\\u%04x".formatted(letter) : "\\U%08x".formatted(letter);
        }
        return (letter == '"' || letter == '\\' ? "\\" : "") + (char) letter;
    }
}
