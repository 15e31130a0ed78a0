package io.ottla.broker.cli.manage;

import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.peer.client.Configs;
import io.ottla.broker.peer.client.Nodes;
import io.ottla.broker.peer.client.Reply;
import io.ottla.broker.peer.client.Topics;
import io.ottla.broker.provision.plan.AclRisks;
import io.ottla.broker.security.acl.StandingField;
import io.ottla.broker.text.Words;
import io.ottla.controller.access.Standing;
import io.ottla.controller.configdef.ConfigSource;
import io.ottla.controller.configdef.OttlaConfigKeys;
import io.ottla.controller.image.ConfigResource;
import io.ottla.controller.image.ScramMechanism;
import io.ottla.wire.message.MetadataResponse.MetadataResponseBroker;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The security settings of one broker, as far as the user may see them. A broker lists the keys of its authorizer, such as
 * {@code super.users}, without their values.
 *
 * @param caller how the authorizer sees the user; only Ottla's own authorizer tells that
 * @param hiddenKeys the keys that are set, and whose values the broker does not tell
 */
record BrokerSecurity(Optional<Standing> caller, boolean isKnown, Map<String, String> values, Set<String> hiddenKeys) {
    private static final String SUPER_USERS = "super.users";
    private static final String SESSION_KEY = "connections.max.reauth.ms";
    private static final List<String> MECHANISMS_OF_NODES =
            List.of("sasl.mechanism.inter.broker.protocol", "sasl.mechanism.controller.protocol");

    static BrokerSecurity read(BrokerCalls brokers) throws IOException {
        Optional<Standing> caller = StandingField.in(Nodes.ownFields(brokers, List.of(StandingField.question())));
        for (MetadataResponseBroker broker : Topics.none(brokers).brokers()) {
            Optional<Configs.Described> told = settingsOf(brokers, broker.nodeId());
            if (told.isPresent()) {
                Set<String> hidden = told.get().entries().stream()
                        .filter(entry -> entry.value() == null && entry.configSource() != ConfigSource.DEFAULT.id())
                        .map(entry -> entry.name())
                        .collect(Collectors.toSet());
                return new BrokerSecurity(caller, true, told.get().values(), hidden);
            }
        }
        return new BrokerSecurity(caller, false, Map.of(), Set.of());
    }

    private static Optional<Configs.Described> settingsOf(BrokerCalls brokers, int brokerId) {
        try {
            return Configs.describe(brokers, List.of(ConfigResource.broker(brokerId)), null).stream()
                    .filter(Reply::isOk)
                    .map(Reply::value)
                    .findFirst();
        } catch (IOException unreachable) {
            return Optional.empty();
        }
    }

    private boolean isOn(String key) {
        return Boolean.parseBoolean(values.getOrDefault(key, "").strip());
    }

    boolean hasSuperUsers() {
        return values.containsKey(SUPER_USERS) || hiddenKeys.contains(SUPER_USERS);
    }

    /** True if resources without an ACL are open to all users, or if the broker hides the value of that setting. */
    boolean mayBeOpen() {
        return caller.map(Standing::allowWithoutAcl)
                .orElse(isOn(AclRisks.OPEN_KEY) || hiddenKeys.contains(AclRisks.OPEN_KEY));
    }

    /** True if the nodes log in to each other by this mechanism. */
    boolean nodesUse(ScramMechanism mechanism) {
        return MECHANISMS_OF_NODES.stream().anyMatch(key -> mechanism.saslName().equalsIgnoreCase(values.get(key)));
    }

    /** Says what becomes of a user's connections when its password is removed or changed. */
    String fateOfConnections(String user) {
        String key = OttlaConfigKeys.SCRAM_DISCONNECT;
        List<String> exempt = values.keySet().stream()
                .filter(name -> name.endsWith("." + key) && !isOn(name))
                .toList();
        if (isOn(key)) {
            return "the brokers close the open connections of " + user
                    + (exempt.isEmpty() ? "" : ", except where " + String.join(" or ", exempt) + " applies");
        }
        String sessionMs = values.getOrDefault(SESSION_KEY, "0");
        return sessionMs.matches("[1-9]\\d{0,17}")
                ? "open connections of " + user + " end within " + Words.span(Long.parseLong(sessionMs))
                        + ", unless their listener has another " + SESSION_KEY
                : "open connections of " + user + " stay open, unless their listener has " + key + " or " + SESSION_KEY;
    }
}
