package io.ottla.broker.cli.manage;

import io.ottla.broker.cli.connect.CommandClient;
import io.ottla.broker.cli.listing.AccessListing;
import io.ottla.broker.cli.listing.Grantee;
import io.ottla.broker.peer.client.ClientClock;
import io.ottla.broker.peer.client.ScramCredentials;
import io.ottla.broker.peer.client.Topics;
import io.ottla.broker.provision.plan.AclRisks;
import io.ottla.broker.provision.plan.AclWords;
import io.ottla.broker.provision.plan.Change;
import io.ottla.broker.provision.plan.Plan;
import io.ottla.broker.security.sasl.SaslSettingsReader;
import io.ottla.controller.access.Acl;
import io.ottla.controller.access.Operation;
import io.ottla.controller.access.ResourceKind;
import io.ottla.controller.access.Standing;
import io.ottla.wire.api.ErrorCode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Grants and revokes the rights of a user or a group, and checks that the other ACLs do not undo the change. For one use. */
public final class AclChanges {
    private final CommandClient client;
    private final Outcome outcome;
    private final Grantee grantee;
    private final List<Acl> present;
    private final BrokerSecurity settings;
    private final Confirmation confirmation;

    public AclChanges(CommandClient client, ClientClock clock, Outcome outcome, Grantee grantee) throws IOException {
        this.client = client;
        this.outcome = outcome;
        this.grantee = grantee;
        this.present = AccessListing.acls(client);
        this.settings = BrokerSecurity.read(client);
        this.confirmation = new Confirmation(client, clock, outcome);
    }

    public void grant(List<Acl> wanted) throws IOException, InterruptedException {
        List<Change> changes = new ArrayList<>();
        Set<Acl> existing = Set.copyOf(present);
        var denials = byResourceName(Acl.DENY, present);
        for (Acl acl : wanted) {
            if (existing.contains(acl)) {
                outcome.note("this ACL exists already: " + AclWords.of(acl));
            } else {
                changes.add(new Change.AddAcl(Outcome.PLACE, grantee.name(), acl));
            }
            for (Acl denial : bearingOn(acl, denials)) {
                if (covers(denial, acl) && denial.host().equals(Acl.WILDCARD) && hasOperationsOf(denial, acl)) {
                    outcome.harm("the grant has no effect while this ACL exists: " + AclWords.of(denial));
                } else {
                    outcome.note("this ACL limits the grant: " + AclWords.of(denial));
                }
            }
        }
        make(changes, "Added the ACL: ");
        if (outcome.isSuccess()) {
            noteLacks(wanted);
        }
    }

    /** Removes these grants, also where they are limited to a host. */
    public void revoke(List<Acl> unwanted) throws IOException, InterruptedException {
        List<Acl> removed = new ArrayList<>();
        Map<Acl, List<Acl>> byRight = present.stream().collect(Collectors.groupingBy(AclChanges::forAllHosts));
        for (Acl acl : unwanted) {
            List<Acl> same = byRight.getOrDefault(acl, List.of());
            removed.addAll(same);
            if (same.isEmpty()) {
                outcome.problem("there is no such ACL: " + AclWords.of(acl) + "; 'ottla acls list' shows the ACLs");
            }
        }
        remove(removed, unwanted);
    }

    /** Leaves the denials, whose removal would give rights. */
    public void revokeAll() throws IOException, InterruptedException {
        List<Acl> grants = present.stream().filter(this::isOwnGrant).toList();
        if (grants.isEmpty()) {
            outcome.problem("no ACL grants " + grantee.name() + " a right; 'ottla acls list' shows the ACLs");
        }
        remove(grants, List.of());
        if (outcome.isSuccess()) {
            present.stream()
                    .filter(acl -> grantee.isSubjectTo(acl) && !isOwnGrant(acl))
                    .forEach(acl -> outcome.note("this ACL remains: " + AclWords.of(acl)));
        }
    }

    private boolean isOwnGrant(Acl acl) {
        return grantee.owns(acl) && acl.permissionType() == Acl.ALLOW;
    }

    /** @param ended the rights that the user must lack afterwards */
    private void remove(List<Acl> removed, List<Acl> ended) throws IOException, InterruptedException {
        make(
                removed.stream()
                        .<Change>map(acl -> new Change.RemoveAcl(Outcome.PLACE, grantee.name(), acl))
                        .toList(),
                "Removed the ACL: ");
        List<Acl> left = new ArrayList<>(present);
        left.removeAll(Set.copyOf(removed));
        var grants = byResourceName(Acl.ALLOW, left);
        for (Acl acl : ended) {
            for (Acl grant : bearingOn(acl, grants)) {
                if (covers(grant, acl) && hasOperationsOf(grant, acl)) {
                    outcome.problem(grantee.name() + " keeps the right by this ACL: " + AclWords.of(grant));
                } else {
                    outcome.note("this ACL remains: " + AclWords.of(grant));
                }
            }
        }
        // A broker tells only the caller if it is a super user.
        if (settings.caller().filter(Standing::isSuperUser).stream()
                .anyMatch(own -> own.asker().principal().equals(grantee.principal()))) {
            outcome.problem(grantee.name() + " keeps all rights, since super.users names this user"
                    + (settings.caller().orElseThrow().asker().groups().isEmpty() ? "" : " or one of its groups"));
        }
    }

    private void make(List<Change> changes, String words) throws IOException, InterruptedException {
        if (changes.isEmpty() || !outcome.isSuccess()) {
            return;
        }
        checkRisks(new AclRisks(new Plan(changes, List.of(), List.of(), List.of(), List.of()), present));
        List<Change> made = outcome.make(client, changes, change -> words + AclWords.of(aclOf(change)));
        if (!made.isEmpty()) {
            confirmation.await("the change of the ACLs", (broker, address) -> {
                Set<Acl> shown = Set.copyOf(AccessListing.acls(broker));
                return made.stream()
                        .allMatch(change -> shown.contains(aclOf(change)) == (change instanceof Change.AddAcl));
            });
        }
    }

    private void checkRisks(AclRisks risks) {
        Optional<Standing> caller = settings.caller();
        if (caller.isPresent()) {
            risks.lockoutOf(caller.get()).ifPresent(lockout -> outcome.harm(lockout.text()));
        } else {
            risks.possibleLockouts().forEach(outcome::harm);
        }
        if (settings.mayBeOpen()) {
            String cause = caller.isPresent()
                    ? "with " + AclRisks.OPEN_KEY + ", "
                    : "the brokers set " + AclRisks.OPEN_KEY + ". If its value is true, ";
            risks.ofOpenResources().forEach(effect -> outcome.harm(cause + effect));
        } else if (caller.isEmpty() && !settings.isKnown()) {
            risks.ofOpenResources()
                    .forEach(effect -> outcome.note("if the brokers set " + AclRisks.OPEN_KEY + ", " + effect));
        }
    }

    /** Names what a client still lacks, which is often a misspelt name. */
    private void noteLacks(List<Acl> granted) throws IOException {
        boolean reads = granted.stream()
                .anyMatch(acl -> isOn(ResourceKind.TOPIC, acl) && acl.operation() == Operation.READ.code());
        boolean hasGroup = Stream.concat(granted.stream(), present.stream())
                .anyMatch(acl ->
                        isOn(ResourceKind.GROUP, acl) && acl.permissionType() == Acl.ALLOW && grantee.isSubjectTo(acl));
        if (reads && !hasGroup) {
            outcome.note(grantee.name()
                    + " has no right on a consumer group, which most consumers need; grant it by --group NAME");
        }
        List<String> topics = granted.stream()
                .filter(acl -> isOn(ResourceKind.TOPIC, acl) && acl.patternType() == Acl.LITERAL && !isForAll(acl))
                .map(Acl::resourceName)
                .distinct()
                .toList();
        Topics.named(client, topics).topics().stream()
                .filter(topic -> topic.errorCode() == ErrorCode.UNKNOWN_TOPIC_OR_PARTITION.code())
                .forEach(topic -> outcome.note("there is no topic " + topic.name() + " yet"));
        if (present.stream().noneMatch(grantee::owns)) {
            noteNewGrantee();
        }
    }

    private void noteNewGrantee() throws IOException {
        if (grantee.isGroup()) {
            outcome.note("the ACLs of " + grantee.name() + " apply to clients whose OAuth token names this group,"
                    + " if the brokers set " + SaslSettingsReader.GROUPS_CLAIM);
            return;
        }
        String user = grantee.name();
        var known = ScramCredentials.all(client).value();
        if (!known.isEmpty() && !known.containsKey(user) && !user.equals(Acl.WILDCARD)) {
            outcome.note(user + " has no password of SCRAM; check the name, unless this user logs in another way");
        }
    }

    /** The ACLs with this permission that apply to the grantee. */
    private NavigableMap<String, List<Acl>> byResourceName(byte permission, List<Acl> all) {
        return all.stream()
                .filter(acl -> acl.permissionType() == permission && grantee.isSubjectTo(acl))
                .collect(Collectors.groupingBy(Acl::resourceName, TreeMap::new, Collectors.toList()));
    }

    /** The ACLs that have the operation of {@code acl}, for some of its resources. */
    private static List<Acl> bearingOn(Acl acl, NavigableMap<String, List<Acl>> byName) {
        String name = acl.resourceName();
        Stream<String> wider = IntStream.rangeClosed(0, name.length()).mapToObj(end -> name.substring(0, end));
        String start = isForAll(acl) ? "" : name;
        Stream<String> narrower = Stream.iterate(
                byName.ceilingKey(start), other -> other != null && other.startsWith(start), byName::higherKey);
        return Stream.concat(Stream.of(Acl.WILDCARD), Stream.concat(wider, narrower))
                .distinct()
                .flatMap(other -> byName.getOrDefault(other, List.of()).stream())
                .sorted(AccessListing.ORDER)
                .filter(other -> covers(other, acl) || covers(acl, other))
                .filter(other -> hasOperationsOf(other, acl) || hasOperationsOf(acl, other))
                .toList();
    }

    /** True if {@code wide} matches each resource that {@code narrow} matches. */
    private static boolean covers(Acl wide, Acl narrow) {
        if (wide.resourceType() != narrow.resourceType()) {
            return false;
        }
        if (isForAll(wide) || isForAll(narrow)) {
            return isForAll(wide);
        }
        return wide.patternType() == Acl.PREFIXED
                ? narrow.resourceName().startsWith(wide.resourceName())
                : narrow.patternType() == Acl.LITERAL && narrow.resourceName().equals(wide.resourceName());
    }

    /** True if {@code wide} has each operation of {@code narrow}. */
    private static boolean hasOperationsOf(Acl wide, Acl narrow) {
        return wide.operation() == Operation.ALL.code() || wide.operation() == narrow.operation();
    }

    private static boolean isForAll(Acl acl) {
        return acl.patternType() == Acl.LITERAL && acl.resourceName().equals(Acl.WILDCARD);
    }

    private static boolean isOn(ResourceKind kind, Acl acl) {
        return acl.resourceType() == kind.code();
    }

    private static Acl aclOf(Change change) {
        return ((Change.OfAcl) change).acl();
    }

    private static Acl forAllHosts(Acl acl) {
        return new Acl(
                acl.resourceType(),
                acl.resourceName(),
                acl.patternType(),
                acl.principal(),
                Acl.WILDCARD,
                acl.operation(),
                acl.permissionType());
    }
}
