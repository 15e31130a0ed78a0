package io.ottla.broker.cli.restore.point;

import io.ottla.broker.cli.backup.format.SavedAccess;
import io.ottla.broker.cli.backup.job.Job;
import io.ottla.broker.peer.client.Acls;
import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.peer.client.Configs;
import io.ottla.broker.peer.client.LastingException;
import io.ottla.broker.peer.client.Patience;
import io.ottla.broker.peer.client.Quotas;
import io.ottla.broker.peer.client.Reply;
import io.ottla.broker.peer.client.TeamReport;
import io.ottla.broker.provision.plan.AclWords;
import io.ottla.broker.text.Words;
import io.ottla.controller.access.Acl;
import io.ottla.controller.access.AclBook;
import io.ottla.controller.access.Hosts;
import io.ottla.controller.access.ResourceKind;
import io.ottla.controller.image.ClientQuotaKey;
import io.ottla.controller.team.Team;
import io.ottla.controller.team.Teams;
import io.ottla.wire.api.ErrorCode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Adds the saved ACLs, quotas and teams, if the user has asked for them. It removes and replaces none. */
record AccessReturn(BrokerCalls brokers, Job job, Wish wish) {
    private static final Set<ErrorCode> REFUSALS_OF_HOSTS =
            EnumSet.of(ErrorCode.INVALID_REQUEST, ErrorCode.UNSUPPORTED_VERSION);

    void run(SavedAccess saved) throws IOException, InterruptedException {
        List<Quotas.Change> quotas = saved.quotas().orElse(List.of());
        if ((wish.has(Wish.Option.ACLS) && saved.acls().isEmpty())
                || (wish.has(Wish.Option.QUOTAS) && saved.quotas().isEmpty())) {
            throw new LastingException(
                    "the point lacks the ACLs or quotas that you ask for, since its cluster did not tell them");
        }
        List<Acl> chosen = chosenAmong(saved.acls().orElse(List.of()));
        List<Acl> acls = wish.has(Wish.Option.ACLS) && !chosen.isEmpty() ? job.ask(() -> plan(chosen)) : chosen;
        if (wish.has(Wish.Option.QUOTAS) && !quotas.isEmpty()) {
            job.insist(() -> add(quotas, true));
        }
        if (wish.has(Wish.Option.QUOTAS) && !saved.teams().isEmpty()) {
            job.insist(() -> addLacking(saved.teams(), true));
        }
        restore(
                Wish.Option.QUOTAS,
                wish.topics().isEmpty() || wish.has(Wish.Option.QUOTAS) ? quotas.size() : 0,
                "quota",
                () -> add(quotas, false));
        restore(Wish.Option.ACLS, acls.size(), "ACL", () -> create(acls));
    }

    /** Comes after the topics, since a team may have been over its limits, and a restore may raise a retention. */
    void addTeams(List<Team> saved) throws IOException, InterruptedException {
        int count = wish.topics().isEmpty() || wish.has(Wish.Option.QUOTAS) ? saved.size() : 0;
        restore(Wish.Option.QUOTAS, count, "team", () -> addLacking(saved, false));
    }

    private void addLacking(List<Team> saved, boolean validateOnly) throws IOException {
        Teams present = TeamReport.require(brokers, TeamReport.Detail.LIMITS).owners();
        List<Team> lacking = saved.stream()
                .filter(team -> !present.byPrefix().containsKey(team.prefix()))
                .toList();
        if (!lacking.isEmpty()) {
            LastingException.check("add the teams", Configs.setTeams(brokers, lacking, validateOnly));
        }
    }

    /** An older cluster refuses or ignores a denial for an address range, and would still take the grants. */
    private void requireRanges(List<Acl> acls) throws IOException {
        Optional<Acl> withRange =
                acls.stream().filter(acl -> Hosts.isRange(acl.host())).findFirst();
        if (withRange.isPresent() && !Acls.allowsRanges(brokers)) {
            throw new LastingException(
                    "the point has ACLs with address ranges, such as '" + AclWords.of(withRange.get())
                            + "'. These need metadata.version 4.4-IV1 in this cluster, so raise it first");
        }
    }

    /** Older clusters have stored invalid hosts, such as 10.0.0.0/33. These match no client, so they may be left out. */
    private void create(List<Acl> acls) throws IOException {
        List<Reply<Void>> replies = Acls.create(brokers, acls);
        List<Acl> created = new ArrayList<>();
        List<Acl> leftOut = new ArrayList<>();
        for (int index = 0; index < acls.size(); index++) {
            Acl acl = acls.get(index);
            Reply<Void> reply = replies.get(index);
            if (!Hosts.isValid(acl.host()) && REFUSALS_OF_HOSTS.contains(reply.error())) {
                leftOut.add(acl);
            } else {
                LastingException.check("create ACLs", reply);
                created.add(acl);
            }
        }
        if (!leftOut.isEmpty()) {
            created.addAll(LastingException.check("read the ACLs", Acls.all(brokers)));
            leaveOut(leftOut, AclBook.of(created));
        }
    }

    /** Even an ACL that matches no client closes its resource, where resources without ACLs are open. */
    private void leaveOut(List<Acl> invalid, AclBook present) throws LastingException {
        for (Acl acl : invalid) {
            if (!present.coversResourcesOf(acl)) {
                throw new LastingException("the ACL '" + AclWords.of(acl)
                        + "' has an invalid host, and its resource may be open to all users without it."
                        + " Add another ACL for that resource, and repeat the command");
            }
            job.say("Left out the ACL '" + AclWords.of(acl) + "', since its host is invalid and matches no client.");
        }
    }

    private void restore(Wish.Option option, int count, String thing, Patience.Action action)
            throws IOException, InterruptedException {
        if (count == 0) {
            return;
        }
        if (!wish.has(option)) {
            job.say("The point has " + Words.some(count, thing) + ", which only --"
                    + option.name().toLowerCase(Locale.ROOT) + " restores.");
        } else if (wish.has(Wish.Option.DRY_RUN)) {
            job.say("Would restore " + Words.some(count, thing) + ".");
        } else {
            job.insist(action);
            job.say("Restored " + Words.some(count, thing) + ".");
        }
    }

    /** Returns the saved ACLs that concern the restored topics. */
    private List<Acl> chosenAmong(List<Acl> saved) {
        var newNames = newNames(wish.topics().keySet().stream());
        return saved.stream()
                .filter(acl ->
                        wish.topics().isEmpty() || !matchedBy(acl, newNames).isEmpty())
                .distinct()
                .toList();
    }

    /** Returns the ACLs to create, and refuses a cluster that cannot take them. */
    private List<Acl> plan(List<Acl> chosen) throws IOException {
        List<Acl> present = LastingException.check("create ACLs", Acls.all(brokers));
        List<Acl> acls = wish.topics().isEmpty() ? chosen : copiesOf(chosen, Set.copyOf(present));
        requireRanges(acls);
        return acls;
    }

    /**
     * A named topic gets each ACL that held for it, for its own name alone, so other topics keep their rights. A prefix
     * or wildcard that is present, and covers the new name too, needs no copy.
     */
    private List<Acl> copiesOf(List<Acl> chosen, Set<Acl> present) {
        var all = newNames(wish.topics().keySet().stream());
        var renamed = newNames(wish.topics().keySet().stream()
                .filter(name -> !name.equals(wish.topics().get(name))));
        Set<Acl> copies = new LinkedHashSet<>();
        for (Acl acl : chosen) {
            boolean isPrefix = acl.patternType() == Acl.PREFIXED;
            boolean isWildcard = !isPrefix && acl.resourceName().equals(Acl.WILDCARD);
            if (!present.contains(acl) || !isWildcard) {
                boolean isPresentPrefix = isPrefix && present.contains(acl);
                matchedBy(acl, isPresentPrefix ? renamed : all).values().stream()
                        .flatMap(List::stream)
                        .filter(name -> !isPresentPrefix || !name.startsWith(acl.resourceName()))
                        .forEach(name -> copies.add(forTopic(acl, name)));
            }
        }
        return List.copyOf(copies);
    }

    /** Groups names in the cluster by their names in the backup. */
    private NavigableMap<String, List<String>> newNames(Stream<String> names) {
        return names.collect(Collectors.groupingBy(wish.topics()::get, TreeMap::new, Collectors.toList()));
    }

    /** Returns a view of the topics that an ACL is about. */
    private static <V> Map<String, V> matchedBy(Acl acl, NavigableMap<String, V> topics) {
        String name = acl.resourceName();
        if (acl.resourceType() != ResourceKind.TOPIC.code()) {
            return Map.of();
        }
        if (acl.patternType() == Acl.PREFIXED) {
            return topics.subMap(name, name + Character.MAX_VALUE);
        }
        return name.equals(Acl.WILDCARD) ? topics : topics.subMap(name, true, name, true);
    }

    private static Acl forTopic(Acl acl, String name) {
        return new Acl(
                acl.resourceType(),
                name,
                Acl.LITERAL,
                acl.principal(),
                acl.host(),
                acl.operation(),
                acl.permissionType());
    }

    private void add(List<Quotas.Change> quotas, boolean validateOnly) throws IOException {
        var present = LastingException.check("read the quotas", Quotas.all(brokers));
        List<Quotas.Change> lacking = quotas.stream()
                .filter(quota -> !present.containsKey(quota.entity()))
                .map(AccessReturn::withFiniteLimits)
                .toList();
        for (Reply<Void> reply : Quotas.change(brokers, lacking, validateOnly).values()) {
            LastingException.check("set quotas", reply);
        }
    }

    /**
     * Older clusters have stored infinity and NaN, which are refused now. They become the highest limit, since the
     * client would get the default quota without any.
     */
    private static Quotas.Change withFiniteLimits(Quotas.Change quota) {
        Map<String, Double> limits = new TreeMap<>(quota.limits());
        for (ClientQuotaKey key : ClientQuotaKey.values()) {
            limits.computeIfPresent(key.text(), (name, limit) -> Double.isFinite(limit) ? limit : key.limitMax());
        }
        return new Quotas.Change(quota.entity(), limits, quota.removedKeys());
    }
}
