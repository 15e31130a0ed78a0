package io.ottla.broker.node;

import io.ottla.broker.api.security.AlterUserScramCredentialsHandler;
import io.ottla.broker.api.security.CreateAclsHandler;
import io.ottla.broker.api.security.CreateDelegationTokenHandler;
import io.ottla.broker.api.security.DeleteAclsHandler;
import io.ottla.broker.api.security.DescribeAclsHandler;
import io.ottla.broker.api.security.DescribeDelegationTokenHandler;
import io.ottla.broker.api.security.DescribeUserScramCredentialsHandler;
import io.ottla.broker.api.security.ExpireDelegationTokenHandler;
import io.ottla.broker.api.security.RenewDelegationTokenHandler;
import io.ottla.broker.api.security.SaslAuthenticateHandler;
import io.ottla.broker.api.security.SaslHandshakeHandler;
import io.ottla.broker.config.Settings;
import io.ottla.broker.dispatch.ApiHandler;
import io.ottla.controller.Controller;
import io.ottla.controller.configdef.DelegationTokenKeys;
import java.util.List;

/** The handlers of the APIs for logins, credentials, access control lists and delegation tokens. */
final class SecurityHandlers {
    private SecurityHandlers() {}

    static List<ApiHandler<?, ?>> of(Settings settings, Controller controller) {
        return List.of(
                new SaslHandshakeHandler(),
                new SaslAuthenticateHandler(),
                new DescribeUserScramCredentialsHandler(controller::image),
                new AlterUserScramCredentialsHandler(controller),
                new DescribeAclsHandler(controller::image),
                new CreateAclsHandler(controller),
                new DeleteAclsHandler(controller),
                new CreateDelegationTokenHandler(controller),
                new RenewDelegationTokenHandler(controller),
                new ExpireDelegationTokenHandler(controller),
                new DescribeDelegationTokenHandler(controller::image, DelegationTokenKeys.key(settings.configs())));
    }
}
