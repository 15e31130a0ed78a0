package io.ottla.broker.cli.manage;

import io.ottla.broker.cli.connect.CommandClient;
import io.ottla.broker.cli.connect.PasswordTrial;
import io.ottla.broker.cli.listing.AccessListing;
import io.ottla.broker.config.ClientSecurity;
import io.ottla.broker.peer.PeerAddress;
import io.ottla.broker.peer.client.Acls;
import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.peer.client.ClientClock;
import io.ottla.broker.peer.client.LastingException;
import io.ottla.broker.peer.client.Quotas;
import io.ottla.broker.peer.client.Reply;
import io.ottla.broker.peer.client.ScramCredentials;
import io.ottla.broker.peer.client.ScramCredentials.Password;
import io.ottla.broker.peer.client.Topics;
import io.ottla.broker.provision.plan.AclWords;
import io.ottla.broker.provision.plan.Change;
import io.ottla.broker.provision.plan.NeededMechanisms;
import io.ottla.broker.security.sasl.PasswordLogin;
import io.ottla.broker.status.Finding;
import io.ottla.broker.status.print.CommandLines;
import io.ottla.controller.access.AccessPolicy;
import io.ottla.controller.access.Acl;
import io.ottla.controller.access.AclBook;
import io.ottla.controller.access.Asker;
import io.ottla.controller.access.Operation;
import io.ottla.controller.access.ResourceKind;
import io.ottla.controller.image.ScramMechanism;
import io.ottla.wire.api.ErrorCode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Adds and removes a user of SCRAM, and changes its password. For one use. */
public final class UserChanges {
    private final CommandClient client;
    private final ClientSecurity own;
    private final Outcome outcome;
    private final String user;
    private final Set<ScramMechanism> present;
    private final BrokerSecurity settings;
    private final Confirmation confirmation;

    /** Gets a password from the person or from a file. */
    public interface PasswordSource {
        String read();
    }

    /** @param own the command's own login */
    public UserChanges(CommandClient client, ClientSecurity own, ClientClock clock, Outcome outcome, String user)
            throws IOException {
        this.client = client;
        this.own = own;
        this.outcome = outcome;
        this.user = user;
        this.present = mechanismsAt(client);
        this.settings = BrokerSecurity.read(client);
        this.confirmation = new Confirmation(client, clock, outcome);
    }

    private Set<ScramMechanism> mechanismsAt(BrokerCalls brokers) throws IOException {
        return AccessListing.scramUsers(brokers).getOrDefault(user, Set.of());
    }

    public void add(PasswordSource source) throws IOException, InterruptedException {
        if (!present.isEmpty()) {
            outcome.problem("the user " + user + " exists; 'ottla users password' changes its password");
            return;
        }
        setPassword(source.read(), "Added the user " + user);
        if (outcome.isSuccess() && settings.isKnown() && !NeededMechanisms.isOffered(settings.values())) {
            outcome.note("no listener offers SCRAM, so " + user + " cannot log in yet; see sasl.enabled.mechanisms");
        }
    }

    public void changePassword(PasswordSource source) throws IOException, InterruptedException {
        if (!exists()) {
            return;
        }
        checkNodes(Acls.all(client));
        if (outcome.isSuccess()) {
            setPassword(source.read(), "Changed the password of " + user);
            if (isCaller()) {
                outcome.note("you are logged in as " + user + ", so put the new password into your client settings");
            }
            outcome.note(settings.fateOfConnections(user));
        }
    }

    /** Sets the password for all mechanisms, since a client may choose any that its listener offers. */
    private void setPassword(String text, String words) throws IOException, InterruptedException {
        List<String> names = new ArrayList<>();
        try {
            for (ScramMechanism mechanism : ownLast(EnumSet.allOf(ScramMechanism.class))) {
                var replies = ScramCredentials.set(client, List.of(new Password(user, mechanism, text)));
                LastingException.check("set the password of " + user, replies.get(user));
                names.add(mechanism.saslName());
            }
        } finally {
            noteDone(Change.Stage.SET_PASSWORD.id(), words + ", for ", names);
        }
        confirmation.await("the password", (broker, address) -> hasPassword(text, broker, address));
    }

    /** A login shows that a broker has the password. It works only by a mechanism that the listener is known to offer. */
    private boolean hasPassword(String text, BrokerCalls broker, PeerAddress address) throws IOException {
        Optional<ScramMechanism> tried = ownMechanism();
        // A login before the broker knows a new user would appear as a refusal in 'ottla status'.
        if ((tried.isEmpty() || present.isEmpty()) && mechanismsAt(broker).size() < ScramMechanism.values().length) {
            return false;
        }
        return tried.isEmpty() || takes(new Password(user, tried.get(), text), broker, address);
    }

    /** @throws IOException if the broker cannot be asked, since a failed login then says nothing about the password */
    private boolean takes(Password password, BrokerCalls broker, PeerAddress address) throws IOException {
        PasswordTrial trial = new PasswordTrial(own, List.of(address));
        if (trial.isStored(password)) {
            return true;
        }
        try {
            Topics.none(broker);
            return false;
        } catch (IOException failure) {
            // The caller's own password may have changed at this broker since the first login.
            if (trial.isStored(password)) {
                return true;
            }
            throw failure;
        }
    }

    /**
     * Leaves the ACLs and quotas, since the name may have another way to log in.
     *
     * @param commands writes the command that removes the ACLs
     */
    public void remove(CommandLines commands) throws IOException, InterruptedException {
        if (!exists()) {
            return;
        }
        Reply<List<Acl>> acls = Acls.all(client);
        var quotas = Quotas.all(client).value().getOrDefault(Quotas.ofUser(user), Map.of());
        checkNodes(acls);
        if (isCaller()) {
            outcome.harm("you are logged in as " + user + ", and so lock yourself out");
        }
        if (!outcome.isSuccess()) {
            return;
        }
        List<String> names = new ArrayList<>();
        try {
            for (ScramMechanism mechanism : ownLast(present)) {
                LastingException.check("remove the user " + user, ScramCredentials.delete(client, user, mechanism));
                names.add(mechanism.saslName());
            }
        } finally {
            noteDone("remove-password", "Removed the password of " + user + ", for ", names);
        }
        if (!isCaller()) {
            confirmation.await(
                    "the removal", (broker, address) -> mechanismsAt(broker).isEmpty());
        }
        noteAcls(acls, commands);
        if (!quotas.isEmpty()) {
            outcome.note("these quotas remain: " + String.join(", ", quotas.keySet()));
        }
        outcome.note(settings.fateOfConnections(user));
    }

    /** Each mechanism takes a request of its own, so a failure may leave a part done. */
    private void noteDone(String action, String words, List<String> mechanisms) {
        if (!mechanisms.isEmpty()) {
            outcome.done(action, user, words + mechanisms.stream().sorted().collect(Collectors.joining(" and ")));
        }
    }

    private boolean exists() {
        if (present.isEmpty()) {
            outcome.problem(
                    "there is no user " + user + " with a password of SCRAM; 'ottla users list' shows the users");
        }
        return !present.isEmpty();
    }

    /** No broker tells the name of its own login, so each user who has the rights of a node may be that login. */
    private void checkNodes(Reply<List<Acl>> acls) {
        if (!settings.isKnown()) {
            outcome.note(
                    "did not check if the nodes log in as " + user + "; that needs DescribeConfigs on the cluster");
        } else if (present.stream().anyMatch(settings::nodesUse)) {
            String risk =
                    "the nodes log in to each other by SCRAM, and can no longer connect if " + user + " is their user";
            if (mayBeNode(acls)) {
                outcome.harm(risk);
            } else {
                outcome.note(risk + ", which its ACLs make unlikely");
            }
        }
    }

    private boolean mayBeNode(Reply<List<Acl>> acls) {
        String principal = Right.principalOf(user);
        if (!acls.isOk()) {
            return true;
        }
        var policy = new AccessPolicy(Set.of(), settings.mayBeOpen());
        AclBook book = AclBook.of(acls.value());
        List<Acl> held = aclsIn(acls);
        boolean actsForCluster = Stream.concat(
                        Stream.of(Acl.WILDCARD), held.stream().map(Acl::host))
                .distinct()
                .anyMatch(host -> policy.ruling(
                                book,
                                Asker.at(principal, host),
                                Operation.CLUSTER_ACTION,
                                ResourceKind.CLUSTER,
                                ResourceKind.CLUSTER_NAME)
                        .isAllowed());
        // No broker tells who its super users are, but those need no ACLs.
        return actsForCluster || (settings.hasSuperUsers() && held.isEmpty());
    }

    private List<Acl> aclsIn(Reply<List<Acl>> acls) {
        return acls.value().stream()
                .filter(acl -> acl.principal().equals(Right.principalOf(user)))
                .sorted(AccessListing.ORDER)
                .toList();
    }

    private void noteAcls(Reply<List<Acl>> acls, CommandLines commands) {
        if (!acls.isOk() && acls.error() != ErrorCode.SECURITY_DISABLED) {
            outcome.note("did not look for the ACLs of " + user + ": " + acls.reason());
        }
        List<Acl> left = aclsIn(acls);
        left.forEach(acl -> outcome.note("this ACL remains: " + AclWords.of(acl)));
        if (left.stream().anyMatch(acl -> acl.permissionType() == Acl.ALLOW)) {
            commands.of(List.of("acls", "revoke", Right.principalOf(user), "--all", Finding.CONNECTION))
                    .ifPresent(command -> outcome.note(
                            "a later user of this name gets these rights. To remove them, run: " + command));
        }
    }

    private Optional<ScramMechanism> ownMechanism() {
        return own.login().flatMap(login -> login.mechanism().scram());
    }

    private boolean isCaller() {
        return ownMechanism().isPresent()
                && own.login().get() instanceof PasswordLogin login
                && login.user().equals(user);
    }

    /** A change of the caller's own password may end the connection, so nothing must follow it. */
    private List<ScramMechanism> ownLast(Set<ScramMechanism> mechanisms) {
        return mechanisms.stream()
                .sorted(Comparator.comparing(mechanism -> ownMechanism().equals(Optional.of(mechanism))))
                .toList();
    }
}
