package io.ottla.broker.cli;

import io.ottla.broker.cli.connect.CommandClient;
import io.ottla.broker.cli.listing.AccessListing;
import io.ottla.broker.cli.listing.Grantee;
import io.ottla.broker.cli.manage.AclChanges;
import io.ottla.broker.cli.manage.Right;
import io.ottla.broker.console.access.AclJson;
import io.ottla.broker.peer.client.ClientClock;
import io.ottla.broker.text.json.JsonObject;
import io.ottla.broker.text.option.Arguments;
import io.ottla.broker.text.option.Option;
import io.ottla.broker.text.option.Usage;
import io.ottla.controller.access.Acl;
import io.ottla.controller.access.UserGroups;
import java.io.IOException;
import java.io.PrintStream;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** The commands {@code ottla acls list}, {@code grant} and {@code revoke}. */
final class AclsProgram extends ShortForm {
    private static final Option<List<String>> USER = Option.words(
            "USER", "A name such as alice, CN=alice for a certificate, or Group:payments for a group in OAuth tokens.");
    private static final Option<Boolean> ALL = Option.flag("--all", "All ACLs that allow this user something.");
    private static final String PATTERNS = "A name that ends with * is a prefix, and '*' alone stands for all names or"
            + " all users. Each option may be given many times.";

    AclsProgram(PrintStream out, PrintStream err) {
        super(out, err);
    }

    @Override
    Usage usage(String name) {
        var rights = Stream.of(Right.values()).map(AclsProgram::optionOf).toList();
        Usage list = step("Lists all ACLs, or those that apply to a user.")
                .with(Option.words("[USER]", "A name such as alice, or Group:payments."));
        Usage grant = step(
                        "Grants rights to a user.",
                        "Example: ottla acls grant alice --read orders --group 'billing-*'",
                        PATTERNS)
                .with(rights)
                .with(USER, force("Also adds an ACL that locks other users out, or that a denial overrides."));
        Usage revoke = step("Takes rights away, by the options that granted them.", PATTERNS)
                .with(rights)
                .with(USER, ALL, force("Also removes an ACL that opens a resource to all users, or that you need."));
        return steps(
                        "Lists, grants and revokes rights. For denials, hosts and single operations, use 'ottla kafka-acls'.")
                .step("list", list)
                .step("grant", grant)
                .step("revoke", revoke);
    }

    private static Option<List<String>> optionOf(Right right) {
        String name = "--" + right.name().toLowerCase(Locale.ROOT).replace('_', '-');
        // Only the name of a topic is sure to have no comma.
        return right.isOnTopics()
                ? Option.text(name, "TOPIC", meaningOf(right)).commaSeparated()
                : Option.text(name, "ID", meaningOf(right)).repeated();
    }

    private static String meaningOf(Right right) {
        return switch (right) {
            case READ -> "The right to consume from these topics.";
            case WRITE -> "The right to produce to these topics.";
            case MANAGE -> "All rights on these topics, also to create, configure and delete them.";
            case GROUP -> "The right to join this group, and to commit its offsets.";
            case TRANSACTIONAL_ID -> "The right to run transactions with this id.";
        };
    }

    @Override
    int execute(Arguments parsed) throws IOException, InterruptedException {
        if (parsed.step().equals("list")) {
            return list(parsed, parsed.words().isEmpty() ? Optional.empty() : Optional.of(grantee(parsed)));
        }
        Grantee grantee = grantee(parsed);
        List<Acl> acls = Stream.of(Right.values())
                .flatMap(right -> parsed.all(optionOf(right)).stream().map(pattern -> right.aclFor(grantee, pattern)))
                .distinct()
                .toList();
        boolean revokesAll = parsed.has(ALL);
        if (acls.isEmpty() != revokesAll) {
            throw parsed.wrongUse(
                    revokesAll ? ALL + " does not go with single rights" : "name a right, such as --read orders");
        }
        return change(parsed, (client, outcome) -> {
            AclChanges changes = new AclChanges(client, ClientClock.REAL, outcome, grantee);
            if (parsed.step().equals("grant")) {
                changes.grant(acls);
            } else if (revokesAll) {
                changes.revokeAll();
            } else {
                changes.revoke(acls);
            }
        });
    }

    /** Reads {@code alice}, {@code User:alice} or {@code Group:payments}. */
    private static Grantee grantee(Arguments parsed) {
        String user = user(parsed);
        String typed = parsed.words().getFirst();
        if (!typed.regionMatches(true, 0, UserGroups.PREFIX, 0, UserGroups.PREFIX.length())) {
            return Grantee.user(user);
        }
        String group = typed.substring(UserGroups.PREFIX.length());
        if (group.isBlank() || group.equals(Acl.WILDCARD)) {
            throw parsed.wrongUse("name one group, as in Group:payments, or give '*' for all users");
        }
        return Grantee.group(group);
    }

    private int list(Arguments parsed, Optional<Grantee> grantee) throws IOException {
        try (CommandClient client = connect(parsed)) {
            List<Acl> acls = AccessListing.acls(client).stream()
                    .filter(acl -> grantee.isEmpty() || grantee.get().isSubjectTo(acl))
                    .toList();
            output.table(AccessListing.tableOfAcls(acls));
            output.json(() -> new JsonObject().put("acls", acls, AclJson::of));
        }
        return ExitCode.OK;
    }
}
