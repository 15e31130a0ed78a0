package io.ottla.broker.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.DecidingController;
import io.ottla.broker.config.NodeConfig;
import io.ottla.broker.control.quorum.InboundRequests;
import io.ottla.broker.net.dispatch.Access;
import io.ottla.broker.net.dispatch.ApiHandler;
import io.ottla.broker.net.dispatch.Calls;
import io.ottla.broker.net.dispatch.FullRequest;
import io.ottla.broker.net.dispatch.Permit;
import io.ottla.broker.net.dispatch.quota.MutationQuotas;
import io.ottla.broker.net.session.Principal;
import io.ottla.controller.access.Operation;
import io.ottla.controller.access.ResourceKind;
import io.ottla.storage.budget.StateBudget;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.header.RequestHeader;
import io.ottla.wire.io.ApiMessage;
import io.ottla.wire.io.Encoder;
import io.ottla.wire.io.WireReader;
import java.net.InetAddress;
import java.util.EnumSet;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests that the controller listener does nothing for clients without rights. */
class RightsAtControllersTest {
    /** These APIs need no rights. For example, the owner of a delegation token may always see and change it. */
    private static final Set<ApiKey> FOR_ALL = EnumSet.of(
            ApiKey.API_VERSIONS,
            ApiKey.SASL_HANDSHAKE,
            ApiKey.SASL_AUTHENTICATE,
            ApiKey.CREATE_DELEGATION_TOKEN,
            ApiKey.RENEW_DELEGATION_TOKEN,
            ApiKey.EXPIRE_DELEGATION_TOKEN,
            ApiKey.DESCRIBE_DELEGATION_TOKEN);

    /**
     * These APIs check only the rights to the resources that a request names. The requests of this test name no
     * existing resource.
     */
    private static final Set<ApiKey> FOR_NAMED_RESOURCES = EnumSet.of(
            ApiKey.DELETE_TOPICS, ApiKey.DESCRIBE_CONFIGS, ApiKey.ALTER_CONFIGS, ApiKey.INCREMENTAL_ALTER_CONFIGS);

    private static final Access NOTHING = new Access() {
        @Override
        public boolean may(Operation operation, ResourceKind kind, String name) {
            return false;
        }

        @Override
        public boolean sees(Operation operation, ResourceKind kind, String name) {
            return false;
        }

        @Override
        public boolean mayWithAny(Operation operation, ResourceKind kind) {
            return false;
        }

        @Override
        public Access of(Principal principal, InetAddress address, RequestHeader header) {
            return this;
        }
    };

    @Test
    void eachApiChecksTheClientsRights() throws Exception {
        NodeConfig settings =
                NodeConfigs.builder().listen("localhost", 0).temporaryData().build();
        DecidingController controller = new DecidingController(settings.configs());
        InboundRequests quorum = new InboundRequests(Runnable::run, listener -> null);

        Set<ApiKey> unasked = EnumSet.noneOf(ApiKey.class);
        for (ApiHandler<?, ?> handler : Calls.handlers(ControllerHandlers.table(
                settings, controller, quorum, new MutationQuotas(settings.configs(), StateBudget.unlimited()), 1))) {
            if (isOpen(handler)) {
                unasked.add(handler.key());
            }
        }
        unasked.removeAll(FOR_ALL);
        assertThat(unasked).isEqualTo(FOR_NAMED_RESOURCES);
    }

    private static <Q extends ApiMessage> boolean isOpen(ApiHandler<Q, ?> handler) throws Exception {
        int version = handler.versions().highest();
        Q request =
                handler.read(new WireReader(Encoder.encode(FullRequest.of(handler.key(), version), version)), version);
        return handler.permit(Calls.context(version, NOTHING), request) instanceof Permit.Whole;
    }
}
