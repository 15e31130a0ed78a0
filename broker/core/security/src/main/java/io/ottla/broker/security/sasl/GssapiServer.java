package io.ottla.broker.security.sasl;

import io.ottla.broker.security.kerberos.KerberosFailure;
import io.ottla.broker.security.kerberos.KerberosService;
import io.ottla.broker.security.kerberos.NoShortNameException;
import io.ottla.broker.text.LogText;
import javax.security.sasl.SaslException;

/**
 * One login by GSSAPI (RFC 4752): the client sends a ticket for this node's service. The JDK checks it.
 *
 * <pre>
 *   ticket ──► Challenge with a proof of the service's key ──► Challenge with the kinds of protection ──► LoggedIn
 * </pre>
 */
final class GssapiServer implements SaslServer {
    private static final byte[] NO_MESSAGE = {};
    private static final String REFUSAL = "Authentication failed: the Kerberos ticket is not accepted";

    private final KerberosService service;

    /** Null before the first message. The constructor runs on an I/O loop, and must not wait for the key file. */
    private javax.security.sasl.SaslServer login;

    GssapiServer(KerberosService service) {
        this.service = service;
    }

    @Override
    public Step step(byte[] message) {
        try {
            if (login == null) {
                login = service.begin();
            }
            byte[] next = login.evaluateResponse(message);
            byte[] answer = next == null ? NO_MESSAGE : next;
            return login.isComplete()
                    ? new Step.LoggedIn(service.user(login.getAuthorizationID()), answer)
                    : new Step.Challenge(answer);
        } catch (NoShortNameException e) {
            return new Step.Refused(
                    "Authentication failed: the rules of the broker give no user name to this principal",
                    "sasl.kerberos.principal.to.local.rules gives it no user name: "
                            + LogText.printable(e.getMessage()));
        } catch (SaslException | RuntimeException e) {
            // The JDK's parsers throw various exceptions at damaged messages.
            return new Step.Refused(
                    REFUSAL, "its ticket for " + service + " is not accepted: " + KerberosFailure.reason(e));
        }
    }

    @Override
    public javax.security.sasl.SaslServer finished(SaslMechanism mechanism, Step.LoggedIn done) {
        return login;
    }
}
