package io.ottla.broker.plugins;

import io.ottla.bridge.HostedAuthorizer;
import io.ottla.bridge.HostedAuthorizer.Question;
import io.ottla.broker.net.ClientSoftware;
import io.ottla.broker.net.ConnectionInfo;
import io.ottla.broker.net.dispatch.Access;
import io.ottla.broker.net.dispatch.Denial;
import io.ottla.broker.net.dispatch.UndecidedException;
import io.ottla.broker.net.session.Principal;
import io.ottla.broker.text.LogText;
import io.ottla.controller.access.Acl;
import io.ottla.controller.access.AclFilter;
import io.ottla.controller.access.AclStore;
import io.ottla.controller.access.Operation;
import io.ottla.controller.access.ResourceKind;
import io.ottla.controller.access.Ruling;
import io.ottla.controller.decide.ApiError;
import io.ottla.wire.header.RequestHeader;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The rights that a plug-in gives to one request. An answer holds for this request alone. Only virtual threads wait for
 * the plug-in, since I/O loops, shards and the controller all run on platform threads.
 */
final class PluginRights implements Access, AclStore {
    private static final Logger LOG = LoggerFactory.getLogger(PluginRights.class);

    private final PluginAuthorizer authorizer;
    private final Principal principal;
    private final ConnectionInfo connection;
    private final HostedAuthorizer.Request request;
    private final Map<Question, Verdict> verdicts = new ConcurrentHashMap<>();

    /** True after a failed call. The steps that then refuse the request must not wait or fail again. */
    private volatile boolean hasFailed;

    private enum Verdict {
        ALLOWED,
        REFUSED,
        REFUSED_WITHOUT_LOG
    }

    PluginRights(PluginAuthorizer authorizer, Principal principal, ConnectionInfo connection, RequestHeader header) {
        this.authorizer = authorizer;
        this.principal = principal;
        this.connection = connection;
        ClientSoftware software = connection.attachments().software();
        this.request = new HostedAuthorizer.Request(
                BuiltPrincipals.identityOf(principal),
                new HostedAuthorizer.Connection(
                        connection.id(),
                        connection.listenerName(),
                        connection.local(),
                        connection.remote(),
                        software.name(),
                        software.version()),
                header);
    }

    @Override
    public boolean waits() {
        return true;
    }

    private static boolean mayWait() {
        return Thread.currentThread().isVirtual();
    }

    @Override
    public void run(Runnable step, Consumer<Throwable> onFailure) {
        if (mayWait()) {
            Access.super.run(step, onFailure);
        } else {
            Thread.startVirtualThread(() -> run(step, onFailure));
        }
    }

    @Override
    public boolean may(Operation operation, ResourceKind kind, String name) {
        return allows(new Question(operation, kind, name), Verdict.REFUSED);
    }

    @Override
    public boolean sees(Operation operation, ResourceKind kind, String name) {
        return allows(new Question(operation, kind, name), Verdict.REFUSED_WITHOUT_LOG);
    }

    private boolean allows(Question question, Verdict refusal) {
        if (hasFailed) {
            return false;
        }
        Verdict verdict = verdicts.get(question);
        boolean logs = refusal == Verdict.REFUSED;
        if (mayWait() && (verdict == null || (logs && verdict == Verdict.REFUSED_WITHOUT_LOG))) {
            verdict = call(question, hosted -> hosted.allows(request, question, logs)) ? Verdict.ALLOWED : refusal;
            verdicts.put(question, verdict);
        } else if (verdict == null) {
            LOG.warn(
                    "Refused {} on {} {} to {}, since the request could not wait for the authorizer",
                    question.operation(),
                    question.kind(),
                    LogText.quoted(question.name()),
                    connection);
        }
        return verdict == Verdict.ALLOWED;
    }

    /** A plug-in tells no reason. Of several refusals, this is any. */
    @Override
    public Optional<Denial> denial() {
        return verdicts.entrySet().stream()
                .filter(entry -> entry.getValue() == Verdict.REFUSED)
                .map(Map.Entry::getKey)
                .findFirst()
                .map(asked -> new Denial(asked.operation(), asked.kind(), asked.name(), Ruling.NO_ACL_ALLOWS));
    }

    @Override
    public boolean mayWithAny(Operation operation, ResourceKind kind) {
        return mayWait() && call(kind, hosted -> hosted.allowsWithAny(request, operation, kind));
    }

    @Override
    public Access of(Principal client, InetAddress address, RequestHeader header) {
        var forwarded = new ConnectionInfo(
                connection.id(), connection.listenerName(), connection.local(), new InetSocketAddress(address, 0));
        return new PluginRights(authorizer, client, forwarded, header);
    }

    @Override
    public Optional<AclStore> ownAcls() {
        return Optional.of(this);
    }

    @Override
    public List<Optional<ApiError>> create(List<Acl> acls) {
        return call(acls, hosted -> hosted.acls(request).create(acls));
    }

    @Override
    public List<AclStore.Deletion> delete(List<AclFilter> filters) {
        return call(filters, hosted -> hosted.acls(request).delete(filters));
    }

    @Override
    public List<Acl> find(AclFilter filter) {
        return call(filter, hosted -> hosted.acls(request).find(filter));
    }

    private <T> T call(Object about, Function<HostedAuthorizer, T> work) {
        try {
            return authorizer.call(connection.listenerName(), List.of(principal, about), work);
        } catch (UndecidedException e) {
            hasFailed = true;
            throw e;
        }
    }
}
