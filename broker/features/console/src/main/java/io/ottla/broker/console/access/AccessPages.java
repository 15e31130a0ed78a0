package io.ottla.broker.console.access;

import io.ottla.broker.console.request.Query;
import io.ottla.broker.console.request.Refusal;
import io.ottla.broker.peer.client.Acls;
import io.ottla.broker.peer.client.ClusterClient;
import io.ottla.broker.peer.client.Quotas;
import io.ottla.broker.peer.client.Reply;
import io.ottla.broker.peer.client.ScramCredentials;
import io.ottla.broker.text.json.JsonObject;
import io.ottla.controller.access.Acl;
import io.ottla.controller.access.ResourceKind;
import io.ottla.controller.image.ScramMechanism;
import io.ottla.wire.api.ErrorCode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Renders the answers about ACLs, users and quotas. Each list is cut off, and has its full number beside it. */
public record AccessPages(ClusterClient client, OwnAuthorizer node) {
    private static final int LIMIT = 100;
    private static final int LIMIT_MAX = 1_000;

    private static final Comparator<Acl> ORDER = Comparator.comparing(Acl::principal)
            .thenComparingInt(Acl::resourceType)
            .thenComparing(Acl::resourceName)
            .thenComparingInt(Acl::patternType)
            .thenComparingInt(Acl::permissionType)
            .thenComparingInt(Acl::operation)
            .thenComparing(Acl::host);

    /** @param authorizer {@code standard}, {@code plug-in} or {@code none} */
    private record Rules(String authorizer, List<Acl> acls) {}

    /** The ACLs that contain the text, and those that cover it as a name. A script may delete the first, so they stay apart. */
    public JsonObject acls(Query query) throws IOException, Refusal {
        Rules rules = rules();
        List<Acl> found = found(rules.acls(), query, acl -> Stream.of(acl.principal(), acl.resourceName()));
        Set<Acl> listed = new HashSet<>(found);
        List<Acl> covering = rules.acls().stream()
                .filter(acl -> !listed.contains(acl) && Scope.covers(acl, query.text("find")))
                .toList();
        return new JsonObject()
                .put("authorizer", rules.authorizer())
                .put("found", found.size())
                .put("acls", first(found, query), AclJson::of)
                .put("coveringCount", covering.size())
                .put("covering", first(covering, query), AclJson::of);
    }

    /** The users who may read or write a topic. Only the built-in authorizer tells them. */
    public JsonObject ofTopic(String topic, Query query) throws IOException, Refusal {
        Rules rules = rules();
        JsonObject page = new JsonObject().put("authorizer", rules.authorizer());
        if (node.policy().isEmpty()) {
            return page;
        }
        List<JsonObject> rows = new TopicUsers(node.policy().get(), rules.acls(), topic).rows();
        return page.put("found", rows.size()).put("users", first(rows, query), row -> row);
    }

    public JsonObject quotas(Query query) throws IOException, Refusal {
        List<Quota> found =
                found(Refusal.check("quotas need DescribeConfigs on the cluster", allQuotas()), query, Quota::names);
        return new JsonObject().put("found", found.size()).put("quotas", first(found, query), Quota::toJson);
    }

    /** The super users, and the users that have a password, an ACL or a quota. */
    public JsonObject users(Query query) throws IOException, Refusal {
        Map<String, Set<ScramMechanism>> passwords = passwords();
        Rules rules = rules();
        Map<String, Long> aclCounts = counts(userNames(rules.acls().stream().map(Acl::principal)));
        Reply<List<Quota>> quotas = allQuotas();
        Map<String, Long> quotaCounts = counts(quotas.value().stream().flatMap(quota -> quota.user().stream()));
        Set<String> names = new TreeSet<>(passwords.keySet());
        Set<String> superUsers = userNames(node.policy().stream().flatMap(policy -> policy.superUsers().stream()))
                .collect(Collectors.toSet());
        names.addAll(superUsers);
        names.addAll(node.plainUsers());
        names.addAll(aclCounts.keySet());
        names.addAll(quotaCounts.keySet());
        List<String> found = found(names, query, Stream::of);
        return new JsonObject()
                .put("authorizer", rules.authorizer())
                .put("found", found.size())
                .put(
                        "users",
                        first(found, query),
                        name -> summary(name, passwords)
                                .putKnown("aclCount", aclCounts.getOrDefault(name, 0L))
                                .putKnown("quotaCount", quotas.isOk() ? quotaCounts.getOrDefault(name, 0L) : -1)
                                .put("superUser", superUsers.contains(name))
                                .put("plain", node.plainUsers().contains(name)));
    }

    private static Stream<String> userNames(Stream<String> principals) {
        return principals
                .filter(principal -> principal.startsWith(Permissions.USER_PREFIX))
                .map(principal -> principal.substring(Permissions.USER_PREFIX.length()));
    }

    /** Any name has an answer, since the brokers keep no list of the users with certificates or tokens. */
    public JsonObject user(String name, Query query) throws IOException, Refusal {
        JsonObject page =
                summary(name, passwords()).put("plain", node.plainUsers().contains(name));
        Rules rules = rules();
        List<Acl> own = rules.acls().stream()
                .filter(acl -> Permissions.concerns(acl, name))
                .toList();
        page.put("authorizer", rules.authorizer())
                .put("aclCount", own.size())
                .put("acls", first(own, query), AclJson::of);
        if (node.policy().isPresent()) {
            String host = query.text("host").isEmpty() ? Acl.WILDCARD : query.text("host");
            putRights(page, new Permissions(node.policy().get(), rules.acls(), name, host), query);
        }
        Reply<List<Quota>> quotas = allQuotas();
        List<Quota> limits =
                quotas.value().stream().filter(quota -> quota.concerns(name)).toList();
        return quotas.isOk()
                ? page.put("quotaCount", limits.size()).put("quotas", first(limits, query), Quota::toJson)
                : page.putNull("quotaCount").putNull("quotas");
    }

    private static void putRights(JsonObject page, Permissions permissions, Query query) throws Refusal {
        List<Scope> scopes = query.text("resource").isEmpty()
                ? permissions.scopes()
                : List.of(new Scope(
                        AclJson.named(ResourceKind.class, "kind", query.text("kind")), query.text("resource"), false));
        page.put("superUser", permissions.isSuperUser())
                .put("rightCount", scopes.size())
                .put("rights", first(scopes, query), permissions::in);
    }

    private static JsonObject summary(String name, Map<String, Set<ScramMechanism>> passwords) {
        var mechanisms = passwords.getOrDefault(name, Set.of()).stream().map(ScramMechanism::saslName);
        return new JsonObject().put("name", name).putTexts("mechanisms", mechanisms.toList());
    }

    private Rules rules() throws IOException, Refusal {
        Reply<List<Acl>> reply = Acls.all(client);
        if (reply.error() == ErrorCode.SECURITY_DISABLED) {
            return new Rules("none", List.of());
        }
        List<Acl> acls = Refusal.check(reply.isForbidden() ? "ACLs need Describe on the cluster" : "ACLs", reply);
        return new Rules(
                node.policy().isPresent() ? "standard" : "plug-in",
                acls.stream().distinct().sorted(ORDER).toList());
    }

    private Map<String, Set<ScramMechanism>> passwords() throws IOException, Refusal {
        return Refusal.check("users need Describe on the cluster", ScramCredentials.all(client));
    }

    private Reply<List<Quota>> allQuotas() throws IOException {
        var reply = Quotas.all(client);
        List<Quota> quotas = new ArrayList<>();
        reply.value()
                .forEach((entity, limits) ->
                        limits.forEach((key, limit) -> quotas.add(new Quota(entity, key, Optional.of(limit)))));
        return new Reply<>(quotas, reply.error(), reply.reason());
    }

    private static Map<String, Long> counts(Stream<String> names) {
        return names.collect(Collectors.groupingBy(name -> name, Collectors.counting()));
    }

    private static <T> List<T> found(Collection<T> all, Query query, Function<T, Stream<String>> namesOf) {
        String find = query.text("find").toLowerCase(Locale.ROOT);
        Predicate<String> matches = name -> name.toLowerCase(Locale.ROOT).contains(find);
        return all.stream()
                .filter(each -> find.isEmpty() || namesOf.apply(each).anyMatch(matches))
                .toList();
    }

    private static <T> List<T> first(List<T> all, Query query) throws Refusal {
        return all.subList(0, Math.min(all.size(), query.number("limit", LIMIT, LIMIT_MAX)));
    }
}
