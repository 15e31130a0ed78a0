package io.ottla.broker.api.security;

import io.ottla.broker.net.dispatch.ApiHandler;
import io.ottla.controller.Controller;
import io.ottla.controller.configdef.BrokerConfigs;
import io.ottla.controller.configdef.DelegationTokenKeys;
import io.ottla.controller.configdef.OttlaConfigKeys;
import java.util.List;

/** The handlers of the APIs for logins, credentials, access control lists and delegation tokens. */
public final class SecurityHandlers {
    private SecurityHandlers() {}

    public static List<ApiHandler<?, ?>> of(Controller controller, BrokerConfigs configs) {
        return List.of(
                new SaslHandshakeHandler(),
                new SaslAuthenticateHandler(controller::image),
                new DescribeUserScramCredentialsHandler(controller::image),
                new AlterUserScramCredentialsHandler(
                        controller,
                        Boolean.parseBoolean(configs.given()
                                .getOrDefault(OttlaConfigKeys.SCRAM_DISCONNECT, "")
                                .strip())),
                new DescribeAclsHandler(controller::image),
                new CreateAclsHandler(controller),
                new DeleteAclsHandler(controller),
                new CreateDelegationTokenHandler(controller),
                new RenewDelegationTokenHandler(controller),
                new ExpireDelegationTokenHandler(controller),
                new DescribeDelegationTokenHandler(controller::image, DelegationTokenKeys.key(configs)));
    }
}
