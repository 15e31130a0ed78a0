package io.ottla.broker.status.rule;

import io.ottla.broker.refusal.Client;
import io.ottla.broker.refusal.Refusal;
import io.ottla.broker.status.Finding;
import io.ottla.controller.access.Operation;
import io.ottla.controller.access.ResourceKind;
import java.util.Arrays;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Advises on a missing ACL. The client has chosen the request, so the advice has a command only for the usual rights of
 * producers and consumers, and only for one resource. It has none for a right on the cluster, or for the name {@code *}.
 */
final class Grants {
    /** The record keeps names of this form as they are, and no tool reads them as a list or a wildcard. */
    private static final Pattern PLAIN_NAME = Pattern.compile("[\\w.@/:=-]{1,249}");

    private Grants() {}

    static Finding advise(Finding finding, Client client, Refusal refusal) {
        if (!client.hasLoggedIn()) {
            return finding.remedy(
                    "The client has neither a login nor a certificate. Let it log in as a user with this right.");
        }
        Optional<Operation> denied = Arrays.stream(Operation.values())
                .filter(operation -> refusal.detail().startsWith(operation + " "))
                .findFirst();
        if (denied.isEmpty() || refusal.resource().isEmpty()) {
            return finding.remedy(refusal.cause().remedyFor(client));
        }
        Refusal.Resource resource = refusal.resource().get();
        boolean isFirstStep = denied.get() == Operation.DESCRIBE;
        if (isFirstStep && resource.kind() == ResourceKind.TOPIC) {
            return finding.remedy(
                    "Only if the user should use this topic, grant Read for a consumer, or Write for a"
                            + " producer. Each includes Describe. For example, 'ottla acls grant USER --write TOPIC' grants Write.");
        }
        boolean isUsual = isFirstStep || denied.get() == Operation.READ || denied.get() == Operation.WRITE;
        if (!isUsual || !isPlain(client.user()) || !isPlain(resource.name())) {
            return finding.remedy(refusal.cause().remedyFor(client));
        }
        return switch (resource.kind()) {
            case GROUP -> grant(finding, "consume in this group", client, "--group=" + resource.name());
            case TRANSACTIONAL_ID ->
                grant(finding, "produce with this id", client, "--transactional-id=" + resource.name());
            case TOPIC ->
                denied.get() == Operation.READ
                        ? grant(finding, "read this topic", client, "--read=" + resource.name())
                        : grant(finding, "write to this topic", client, "--write=" + resource.name());
            case CLUSTER, DELEGATION_TOKEN, USER ->
                finding.remedy(refusal.cause().remedyFor(client));
        };
    }

    private static boolean isPlain(String name) {
        return PLAIN_NAME.matcher(name).matches();
    }

    private static Finding grant(Finding finding, String use, Client client, String right) {
        return finding.remedy(
                "Only if the user should " + use + ", grant that:",
                "acls",
                "grant",
                client.user(),
                right,
                Finding.CONNECTION);
    }
}
