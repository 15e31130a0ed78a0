package io.ottla.broker.console.action;

import io.ottla.broker.console.request.Body;
import io.ottla.broker.console.request.Caller;
import io.ottla.broker.console.request.Fields;
import io.ottla.broker.console.request.Refusal;
import io.ottla.broker.console.request.Route;
import io.ottla.broker.console.schema.OwnRegistry;
import io.ottla.broker.console.setting.Configured;
import io.ottla.broker.metrics.RequestErrors;
import io.ottla.broker.net.session.Session;
import io.ottla.broker.peer.client.ClusterClient;
import io.ottla.broker.peer.client.RefusedLoginException;
import io.ottla.broker.peer.client.Visitor;
import io.ottla.broker.provision.offset.RefusedChangeException;
import io.ottla.broker.security.audit.Actor;
import io.ottla.broker.security.audit.AuditLine;
import io.ottla.broker.text.json.JsonObject;
import io.ottla.controller.access.AccessPolicy;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds the action for a POST, runs it as the client's user, and logs each change. */
public record Actions(
        ClusterClient client,
        Writes writes,
        Optional<OwnRegistry> registry,
        Optional<AccessPolicy> policy,
        Supplier<Declarations> declarations) {
    private static final Logger LOG = LoggerFactory.getLogger(Actions.class);
    private static final int LOGGED_CHARS_MAX = 4_000;

    /** The field of each answer that tells a change from a preview. */
    static final String APPLIED = "applied";

    /** The field of an answer whose removal lasts only until the next start. */
    static final String DECLARED = "declared";

    /** Sends a message, and returns its place. */
    @FunctionalInterface
    public interface Sending {
        JsonObject send() throws IOException, Refusal;
    }

    public JsonObject preview(Route route, Body wish) throws IOException, Refusal {
        Action action = at(route);
        Fields fields = Fields.of(wish);
        try {
            return marked(action.preview(fields), action, fields).put(APPLIED, false);
        } catch (RefusedChangeException e) {
            throw Refusal.of(e);
        }
    }

    private JsonObject marked(JsonObject answer, Action action, Fields fields) throws Refusal {
        return action.isUndoneBy(declarations, fields) ? answer.put(DECLARED, true) : answer;
    }

    /** Sends a message, with a line in the audit log. A refusal's text stays out of it, since that may quote the message. */
    public JsonObject send(Route route, Caller caller, Sending sending) throws IOException, Refusal {
        writes.require(Writes.MESSAGES);
        try {
            JsonObject place = sending.send();
            audited(route, caller).with("result", place.toString()).write();
            return place;
        } catch (RefusedLoginException e) {
            throw e;
        } catch (Refusal e) {
            audited(route, caller).with("error", "status " + e.status()).write();
            throw e;
        } catch (IOException e) {
            audited(route, caller).with("error", e.getMessage()).write();
            throw e;
        }
    }

    public JsonObject apply(Route route, Body plan, Caller caller) throws IOException, Refusal {
        Action action = at(route);
        Fields fields = Fields.of(plan);
        try {
            JsonObject done = action.apply(fields);
            LOG.info("Changed in the console: {}", line(route, done));
            audited(route, caller).with("result", done.toString()).write();
            return marked(done, action, fields).put(APPLIED, true);
        } catch (RefusedLoginException e) {
            throw e;
        } catch (Refusal e) {
            logFailure(route, caller, e);
            throw e;
        } catch (RefusedChangeException e) {
            logFailure(route, caller, e);
            throw Refusal.of(e);
        } catch (IOException e) {
            logFailure(route, caller, e);
            throw new IOException(e.getMessage() + ". The change may have been made: look before you try again", e);
        }
    }

    private Action at(Route route) throws Refusal {
        Action action = switch (route.kind()) {
            case "topics" -> new TopicCreation(client);
            case "topics/NAME/deletion" -> new TopicDeletion(client, route.name());
            case "topics/NAME/emptying" -> new TopicEmptying(client, route.name());
            case "bin/NAME/undelete" -> new TopicUndelete(client, route.name());
            case "bin/NAME/purge" -> new BinPurge(client, route.name());
            case "topics/NAME/partitions" -> new TopicGrowth(client, route.name());
            case "topics/NAME/settings" -> new SettingChange(client, Configured.topic(route.name()));
            case "groups/NAME/settings" -> new SettingChange(client, Configured.group(route.name()));
            case "brokers/NAME/settings" -> new SettingChange(client, Configured.broker(route.name()));
            case "groups/NAME/offsets" -> new OffsetReset(client, route.name());
            case "groups/NAME/deletion" -> new GroupDeletion(client, route.name());
            case "subjects" -> {
                OwnRegistry own = registry.orElseThrow(Refusal::noRegistry);
                yield new SchemaRegistration(own, client.home());
            }
            case "subjects/NAME/level" -> {
                OwnRegistry own = registry.orElseThrow(Refusal::noRegistry);
                yield new LevelChange(own, client.home(), route.name());
            }
            case "acls" -> new AclChange(client, policy);
            case "quotas" -> new QuotaChange(client);
            case "users" -> new PasswordChange(client, policy);
            case "users/NAME/deletion" -> new UserDeletion(client, route.name());
            default -> throw new Refusal(405, "only GET is allowed here");
        };
        writes.require(action.level());
        return action;
    }

    /** A change that fails may have been made in part, or after a timeout. Its plan is left out: it may hold a secret. */
    private void logFailure(Route route, Caller caller, Exception failure) {
        audited(route, caller).with("error", failure.getMessage()).write();
        LOG.info(
                "A change in the console ended with an error: {}",
                line(route, new JsonObject().put("error", failure.getMessage())));
    }

    /** The node that decides a change sees only the console's address. This line adds that of the browser. */
    private AuditLine audited(Route route, Caller caller) {
        Session session = client.home().session();
        return new Actor(session.principal().toString(), caller.address(), RequestErrors.CONSOLE_CLIENT_ID)
                .did("console-request")
                .with("forwardedFor", caller.forwardedFor())
                .with("at", route.kind().replace("NAME", route.name()));
    }

    /** Returns JSON, in which no name can begin a new line. */
    private String line(Route route, JsonObject done) {
        String line = new JsonObject()
                .put("user", client.home().visitor().map(Visitor::name).orElse(null))
                .put("at", route.kind().replace("NAME", route.name()))
                .put("change", done)
                .toString();
        return line.length() > LOGGED_CHARS_MAX ? line.substring(0, LOGGED_CHARS_MAX) + "..." : line;
    }
}
