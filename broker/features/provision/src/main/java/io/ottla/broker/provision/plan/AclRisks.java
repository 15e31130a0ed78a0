package io.ottla.broker.provision.plan;

import io.ottla.controller.access.AccessPolicy;
import io.ottla.controller.access.Acl;
import io.ottla.controller.access.AclBook;
import io.ottla.controller.access.AddressSamples;
import io.ottla.controller.access.Asker;
import io.ottla.controller.access.Operation;
import io.ottla.controller.access.ResourceKind;
import io.ottla.controller.access.Ruling;
import io.ottla.controller.access.Standing;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the changes of ACLs that lock their author out, or open a resource to all users. */
public final class AclRisks {
    public static final String OPEN_KEY = "allow.everyone.if.no.acl.found";

    private static final String EVERYONE = Declared.User.PRINCIPAL_TYPE + Acl.WILDCARD;

    private final Plan plan;
    private final List<Acl> present;

    public AclRisks(Plan plan, List<Acl> present) {
        this.plan = plan;
        this.present = present;
    }

    /** The risks of an edit that no file declares. */
    public static AclRisks ofEdit(List<Acl> added, List<Acl> removed, List<Acl> present) {
        List<Change> changes = new ArrayList<>();
        added.forEach(acl -> changes.add(new Change.AddAcl("", "", acl)));
        removed.forEach(acl -> changes.add(new Change.RemoveAcl("", "", acl)));
        return new AclRisks(new Plan(changes, List.of(), List.of(), List.of(), List.of()), present);
    }

    /** Returns the plan with the risks among its harms. */
    public Plan asHarms(Standing author) {
        List<Problem> harms = new ArrayList<>(plan.harms());
        lockoutOf(author).ifPresent(harms::add);
        if (author.allowWithoutAcl()) {
            uncovered()
                    .forEach((resource, place) -> harms.add(Problem.lasting(
                            place,
                            "the last ACL on " + resource + " goes, so " + OPEN_KEY + " opens it to all users")));
        }
        return new Plan(plan.changes(), plan.errors(), harms, plan.mismatches(), plan.notes());
    }

    /** Returns the plan with the possible risks among its notes, for a cluster that does not tell its rules. */
    public Plan asNotes() {
        List<String> notes = new ArrayList<>(plan.notes());
        notes.addAll(possibleLockouts());
        uncovered()
                .keySet()
                .forEach(resource -> notes.add("the last ACL on " + resource
                        + " goes, which opens it to all users if the brokers set " + OPEN_KEY));
        return new Plan(plan.changes(), plan.errors(), plan.harms(), plan.mismatches(), notes);
    }

    /** Present if the author loses the right to change ACLs. */
    public Optional<Problem> lockoutOf(Standing author) {
        return lockout(author)
                .map(change -> Problem.lasting(
                        change.place(),
                        "you (" + author.asker().principal()
                                + ") lose the right to change ACLs, and so cannot undo it"));
    }

    /** Like {@link #lockoutOf}, for a change whose new ACLs arrive in one request. Only its result counts. */
    public boolean endsInLockoutOf(Standing author) {
        return author.mayChangeAcls(AclBook.of(present)) && !author.mayChangeAcls(atEnd());
    }

    /** Names each user who loses the right to change ACLs, for a cluster that does not tell who the author is. */
    public List<String> possibleLockouts() {
        List<Acl> changed = plan.changes().stream()
                .flatMap(change -> clusterAclOf(change).stream())
                .toList();
        List<Acl> ofCluster = present.stream().filter(AclRisks::isOfCluster).toList();
        Map<String, List<String>> hosts = Stream.concat(ofCluster.stream(), changed.stream())
                .collect(Collectors.groupingBy(Acl::principal, Collectors.mapping(Acl::host, Collectors.toList())));
        List<Change> steps = clusterSteps();
        List<AclBook> books = Stream.concat(
                        Stream.of(AclBook.of(ofCluster)),
                        steps.stream().map(Change::stage).distinct().map(stage -> after(ofCluster, steps, stage)))
                .toList();
        // All hosts count, since a denial for 10.0.0.0/8 also ends a right that was granted for 10.1.2.3.
        var samples = new AddressSamples(
                hosts.getOrDefault(EVERYONE, List.of()), address -> rulings(books, Asker.at(EVERYONE, address)));
        return changed.stream()
                .map(Acl::principal)
                .distinct()
                .filter(principal -> samples.with(hosts.get(principal))
                        .map(address -> rulings(books, Asker.at(principal, address)))
                        .anyMatch(each ->
                                each.getFirst().isAllowed() && !each.stream().allMatch(Ruling::isAllowed)))
                .map(principal -> principal + " loses the right to change ACLs, unless it is a super user")
                .toList();
    }

    /** Tells for each book if its ACLs let the client change ACLs. */
    private static List<Ruling> rulings(List<AclBook> books, Asker asker) {
        return books.stream()
                .map(book -> AccessPolicy.ACLS_ALONE.ruling(
                        book, asker, Operation.ALTER, ResourceKind.CLUSTER, ResourceKind.CLUSTER_NAME))
                .toList();
    }

    private List<Change> clusterSteps() {
        return plan.changes().stream()
                .filter(change -> clusterAclOf(change).isPresent())
                .toList();
    }

    /** Names the resources that close or open to all users if the brokers set {@link #OPEN_KEY}. */
    public List<String> ofOpenResources() {
        Stream<String> closed = firstAcls().stream()
                .map(acl -> "the first ACL on " + AclWords.resource(acl) + " locks all other users out of it");
        Stream<String> opened = uncovered().keySet().stream()
                .map(resource -> "the removal of the last ACL on " + resource + " opens it to all users");
        return Stream.concat(closed, opened).distinct().toList();
    }

    /** The new ACLs on resources that had none. */
    public List<Acl> firstAcls() {
        AclBook before = AclBook.of(present);
        return plan.changes().stream()
                .flatMap(
                        change -> change instanceof Change.AddAcl addition ? Stream.of(addition.acl()) : Stream.empty())
                .filter(acl -> !before.coversResourcesOf(acl))
                .toList();
    }

    public boolean removesALastAcl() {
        return !uncovered().isEmpty();
    }

    /** Each stage counts: a first denial closes an open cluster before the author's own grant arrives. */
    private Optional<Change> lockout(Standing user) {
        List<Acl> ofCluster = present.stream().filter(AclRisks::isOfCluster).toList();
        List<Change> steps = clusterSteps();
        if (!user.mayChangeAcls(AclBook.of(ofCluster))) {
            return Optional.empty();
        }
        return steps.stream()
                .map(Change::stage)
                .distinct()
                .filter(stage -> !user.mayChangeAcls(after(ofCluster, steps, stage)))
                .flatMap(stage -> steps.stream().filter(step -> step.stage() == stage))
                .max(Comparator.comparing(
                        step -> user.asker().principal().equals(Declared.User.PRINCIPAL_TYPE + step.name())));
    }

    /** The resources that lose their last ACL, each with the place that causes it. */
    private Map<String, String> uncovered() {
        AclBook left = atEnd();
        Map<String, String> places = new TreeMap<>();
        for (Change change : plan.changes()) {
            if (change instanceof Change.RemoveAcl removal && !left.coversResourcesOf(removal.acl())) {
                places.putIfAbsent(AclWords.resource(removal.acl()), removal.place());
            }
        }
        return places;
    }

    private AclBook atEnd() {
        return after(present, plan.changes(), Change.Stage.REMOVE_DENIAL);
    }

    private static AclBook after(List<Acl> before, List<Change> changes, Change.Stage last) {
        Set<Acl> acls = new LinkedHashSet<>(before);
        for (Change change : changes) {
            if (change.stage().compareTo(last) > 0) {
                break;
            }
            if (change instanceof Change.AddAcl addition) {
                acls.add(addition.acl());
            } else if (change instanceof Change.RemoveAcl removal) {
                acls.remove(removal.acl());
            }
        }
        return AclBook.of(acls);
    }

    private static Optional<Acl> clusterAclOf(Change change) {
        return change instanceof Change.OfAcl step && isOfCluster(step.acl())
                ? Optional.of(step.acl())
                : Optional.empty();
    }

    private static boolean isOfCluster(Acl acl) {
        return acl.resourceType() == ResourceKind.CLUSTER.code();
    }
}
