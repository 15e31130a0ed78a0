package io.ottla.broker.cli.backup.format;

import io.ottla.broker.peer.client.Quotas;
import io.ottla.broker.text.json.JsonFields;
import io.ottla.broker.text.json.JsonObject;
import io.ottla.controller.access.Acl;
import io.ottla.controller.image.ClientQuotasImage.Entity;
import io.ottla.controller.image.ClientQuotasImage.Part;
import io.ottla.controller.team.Team;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * The ACLs and the quotas of a cluster. Each is empty if the cluster did not tell them.
 *
 * @param teams all of them if the point has the quotas, which need the same right
 */
public record SavedAccess(Optional<List<Acl>> acls, Optional<List<Quotas.Change>> quotas, List<Team> teams) {
    public static final SavedAccess UNKNOWN = new SavedAccess(Optional.empty(), Optional.empty(), List.of());

    JsonObject toJson() {
        JsonObject json = new JsonObject();
        acls.ifPresent(all -> json.put("acls", all, SavedAccess::jsonOfAcl));
        quotas.ifPresent(all -> json.put("quotas", all, SavedAccess::jsonOfQuota));
        return teams.isEmpty() ? json : json.put("teams", teams, Team::toJson);
    }

    static SavedAccess of(JsonFields json) {
        return new SavedAccess(
                json.has("acls") ? Optional.of(JsonLines.list(json, "acls", SavedAccess::aclOf)) : Optional.empty(),
                json.has("quotas")
                        ? Optional.of(JsonLines.list(json, "quotas", SavedAccess::quotaOf))
                        : Optional.empty(),
                json.has("teams") ? JsonLines.list(json, "teams", Team::of) : List.of());
    }

    private static JsonObject jsonOfAcl(Acl acl) {
        return new JsonObject()
                .put("type", acl.resourceType())
                .put("name", acl.resourceName())
                .put("pattern", acl.patternType())
                .put("principal", acl.principal())
                .put("host", acl.host())
                .put("operation", acl.operation())
                .put("permission", acl.permissionType());
    }

    private static Acl aclOf(JsonFields json) {
        return new Acl(
                (byte) json.integer("type"),
                json.text("name"),
                (byte) json.integer("pattern"),
                json.text("principal"),
                json.text("host"),
                (byte) json.integer("operation"),
                (byte) json.integer("permission"));
    }

    private static JsonObject jsonOfQuota(Quotas.Change quota) {
        Function<Part, JsonObject> part = each -> new JsonObject()
                .put("type", each.type())
                .put("name", each.name().orElse(null));
        return new JsonObject().put("entity", quota.entity().parts(), part).put("limits", JsonLines.of(quota.limits()));
    }

    private static Quotas.Change quotaOf(JsonFields json) {
        Function<JsonFields, Part> part = each ->
                new Part(each.text("type"), each.has("name") ? Optional.of(each.text("name")) : Optional.empty());
        return new Quotas.Change(
                new Entity(JsonLines.list(json, "entity", part)),
                JsonLines.map(json, "limits", Double::valueOf),
                Set.of());
    }
}
