package io.ottla.compat.share;

import io.ottla.compat.OwnTarget;
import io.ottla.compat.clients.Clients;
import io.ottla.compat.process.Target;
import io.ottla.compat.process.TargetKind;
import io.ottla.compat.process.TargetSettings;
import io.ottla.testkit.TestFolders;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Locale;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.ArgumentsProvider;
import org.junit.jupiter.params.support.ParameterDeclarations;

/** A running broker with quick share groups, short locks for the groups that ask for them, and an authorizer. */
record QueueBroker(Target target, Admin admin) implements AutoCloseable {
    static final int SESSIONS_MAX = 8;

    static QueueBroker start(TargetKind kind) {
        try {
            Target target = kind.create(TargetSettings.in(TestFolders.forFixture("ottla-queues"))
                    .with("share.coordinator.state.topic.replication.factor", "1")
                    .with("share.coordinator.state.topic.min.isr", "1")
                    .with("share.coordinator.state.topic.num.partitions", "2")
                    .with("group.share.min.heartbeat.interval.ms", "100")
                    .with("group.share.heartbeat.interval.ms", "100")
                    .with("group.share.assignment.interval.ms", "0")
                    .with("group.share.min.record.lock.duration.ms", "1000")
                    .with("group.share.max.size", String.valueOf(SESSIONS_MAX))
                    .with("group.share.max.share.sessions", String.valueOf(SESSIONS_MAX))
                    .with("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
                    .with("allow.everyone.if.no.acl.found", "true"));
            target.start();
            return new QueueBroker(target, Clients.admin(target));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        admin.close();
        target.close();
    }

    /** Starts a broker of each selected kind at its first use. JUnit closes it when all tests have run. */
    static final class Selected implements ArgumentsProvider {
        @Override
        public Stream<Arguments> provideArguments(ParameterDeclarations parameters, ExtensionContext context) {
            ExtensionContext.Store store =
                    context.getRoot().getStore(ExtensionContext.Namespace.create(Selected.class));
            return OwnTarget.kinds()
                    .map(kind -> Arguments.of(Named.of(
                            kind.name().toLowerCase(Locale.ROOT),
                            store.computeIfAbsent(kind, QueueBroker::start, QueueBroker.class))));
        }
    }
}
